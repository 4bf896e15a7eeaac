// What needs no answer of the server. All of it is ready before the page appears, which the last lines start.

// A lost connection. Without a session this page gets nothing any more, and only a person can sign in again.
const lost = document.getElementById("components-reconnect-modal");
const lostText = document.getElementById("lost-text");
lost.addEventListener("components-reconnect-state-changed", async event => {
  const state = event.detail.state;
  if (state === "show") document.getElementById("lost-since").textContent = new Date().toISOString().slice(11, 19) + " UTC";
  if (state === "rejected") location.reload();
  if (state !== "retrying") return;
  const answer = await fetch("/session").catch(() => null);
  const signIn = document.body.dataset.signIn;
  if (answer?.status === 401 && signIn) {
    location.assign(`${signIn}?next=${encodeURIComponent(location.pathname + location.search)}`);
  } else if (answer?.status === 401) {
    lostText.textContent = "The console was restarted, so you are signed out. Open the new URL that it printed.";
    document.getElementById("lost-title").textContent = "Please sign in again";
  }
});

document.addEventListener("click", async event => {
  const button = event.target.closest?.("[data-sign-out], [data-copy]");
  if (button?.dataset.copy) await navigator.clipboard.writeText(button.dataset.copy);
  else if (button) {
    await fetch("/sign-out", { method: "POST" });
    location.assign(document.body.dataset.signIn);
  }
});

// The console sends nothing to a page that nobody sees.
function tellSight() {
  const sight = document.getElementById("sight");
  if (!sight) return;
  sight.value = document.visibilityState;
  sight.dispatchEvent(new Event("change", { bubbles: true }));
}
document.addEventListener("visibilitychange", tellSight);

// Arrow keys inside a group of links.
document.addEventListener("keydown", event => {
  const group = event.target.closest?.("[data-arrows]");
  const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
  if (!group || !step || event.ctrlKey || event.metaKey || event.altKey) return;
  const links = [...group.querySelectorAll("a, button")];
  const next = links[links.indexOf(event.target.closest("a, button")) + step];
  if (next) { next.focus(); event.preventDefault(); }
});

// What a value offers. The texts come from events, so they are only ever set as text.
const menu = document.getElementById("value-menu");
const quote = value => `"${value.replaceAll("\\", "\\\\").replaceAll('"', '\\"')}"`;

function address(where, keep) {
  const page = new URL(location.href);
  const isSearch = ["/search", "/live"].includes(page.pathname);
  const next = new URL(isSearch && keep ? page.pathname : "/search", location.origin);
  for (const [name, value] of page.searchParams) if (isSearch && keep && name !== "where") next.searchParams.set(name, value);
  const before = isSearch && keep ? page.searchParams.get("where") : null;
  next.searchParams.set("where", before ? `${/\bor\b|\|\|/i.test(before) ? `(${before})` : before} and ${where}` : where);
  return next.pathname + next.search;
}

function entry(text, action) {
  const item = document.createElement(typeof action === "string" ? "a" : "button");
  item.textContent = text;
  if (typeof action === "string") item.href = action; else item.type = "button";
  item.addEventListener("click", () => { menu.hidePopover(); if (typeof action !== "string") action(); });
  return item;
}

document.addEventListener("click", event => {
  const value = event.target.closest?.(".v");
  if (!value) return;
  const { field, value: text } = value.dataset;
  const condition = field === "tags" ? `tags has ${quote(text)}` : `${field} == ${quote(text)}`;
  const title = document.createElement("p");
  title.textContent = field;
  menu.replaceChildren(title,
    entry("Include", address(condition, true)),
    entry("Exclude", address(`not ${condition}`, true)),
    entry("Search only this", address(condition, false)),
    entry("Copy", () => navigator.clipboard.writeText(value.textContent)));
  menu.showPopover();
  const [at, own] = [value.getBoundingClientRect(), menu.getBoundingClientRect()];
  menu.style.left = `${Math.max(8, Math.min(at.left, innerWidth - own.width - 8))}px`;
  menu.style.top = `${at.bottom + own.height + 8 > innerHeight ? Math.max(8, at.top - own.height - 4) : at.bottom + 4}px`;
  menu.querySelector("a").focus();
  menu.onbeforetoggle = toggle => { if (toggle.newState === "closed" && menu.contains(document.activeElement)) value.focus(); };
});

// Completion of the word before the cursor.
const words = () => document.getElementById("condition-words");
const wordBefore = input => /[\w.@]*$/.exec(input.value.slice(0, input.selectionStart))[0];

function closeWords(input) {
  words().hidden = true;
  input.setAttribute("aria-expanded", "false");
  input.removeAttribute("aria-activedescendant");
}

function select(input, index) {
  const items = [...words().children];
  items.forEach((item, i) => item.setAttribute("aria-selected", i === index));
  input.setAttribute("aria-activedescendant", items[index].id);
}

function complete(input, word) {
  const [start, end] = [input.selectionStart - wordBefore(input).length, input.selectionStart];
  input.setRangeText(`${word} `, start, end, "end");
  closeWords(input);
}

// Browsers do not tell of a change by a script, so the line is sent when the reader has finished. Earlier, the answer of the server
// would replace what he has typed since.
function finish(input) {
  closeWords(input);
  input.dispatchEvent(new Event("change", { bubbles: true }));
}

document.addEventListener("input", event => {
  const input = event.target;
  if (input.id !== "condition") return;
  const begun = wordBefore(input);
  const found = begun ? input.dataset.words.split(" ").filter(word => word.includes(begun) && word !== begun).slice(0, 8) : [];
  if (!found.length) return closeWords(input);
  words().replaceChildren(...found.map((word, i) => {
    const item = document.createElement("li");
    Object.assign(item, { id: `word-${i}`, textContent: word, role: "option" });
    item.addEventListener("pointerdown", press => { press.preventDefault(); complete(input, word); });
    return item;
  }));
  words().hidden = false;
  input.setAttribute("aria-expanded", "true");
  select(input, 0);
});

document.addEventListener("keydown", event => {
  const input = event.target;
  if (event.key === "/" && !/^(INPUT|SELECT|TEXTAREA)$/.test(input.tagName) && document.getElementById("condition")) {
    event.preventDefault();
    return document.getElementById("condition").focus();
  }
  if (input.id !== "condition") return;
  if (event.key === "Enter") return closeWords(input);
  if (words().hidden) return;
  const items = [...words().children];
  const chosen = items.findIndex(item => item.getAttribute("aria-selected") === "true");
  if (event.key === "ArrowDown") select(input, (chosen + 1) % items.length);
  else if (event.key === "ArrowUp") select(input, (chosen + items.length - 1) % items.length);
  else if (event.key === "Tab") complete(input, items[chosen].textContent);
  else if (event.key === "Escape") closeWords(input);
  else return;
  event.preventDefault();
});
document.addEventListener("focusout", event => { if (event.target.id === "condition" && event.target.isConnected) finish(event.target); });

// The browser opens the address of a condition by itself. That is one way to the console and back instead of three.
document.addEventListener("submit", event => {
  if (!event.target.matches("[data-where]")) return;
  event.preventDefault();
  const [where, next] = [document.getElementById("condition").value.trim(), new URL(location.href)];
  if (where) next.searchParams.set("where", where);
  else next.searchParams.delete("where");
  Blazor.navigateTo(next.pathname + next.search);
});

// Saved searches stay in this browser.
const readSaved = () => JSON.parse(localStorage.getItem("searches") ?? "[]");

function showSaved(place) {
  place.querySelectorAll("span").forEach(old => old.remove());
  for (const search of readSaved()) {
    const [item, link, remove] = ["span", "a", "button"].map(tag => document.createElement(tag));
    Object.assign(link, { textContent: search.name, href: search.address });
    Object.assign(remove, { textContent: "×", type: "button", ariaLabel: `Remove ${search.name}` });
    remove.addEventListener("click", () => { save(readSaved().filter(one => one.address !== search.address)); });
    item.append(link, remove);
    place.append(item);
  }
}

function save(searches) {
  localStorage.setItem("searches", JSON.stringify(searches));
  document.querySelectorAll("[data-saved]").forEach(showSaved);
}

document.addEventListener("click", event => {
  if (!event.target.matches?.("[data-save]")) return;
  const address = location.pathname + location.search;
  const name = new URL(location.href).searchParams.get("where") || "All events";
  save([...readSaved().filter(one => one.address !== address), { name, address }]);
});
new MutationObserver(() => document.querySelectorAll("[data-saved]:not([data-shown])").forEach(place => {
  place.dataset.shown = "";
  showSaved(place);
})).observe(document.body, { childList: true, subtree: true });

const fluent = await import(document.body.dataset.fluent);
fluent.beforeWebStart({});
const retryIntervalMilliseconds = retry => Math.min(500 * retry, 5000);
await Blazor.start({ circuit: { reconnectionOptions: { maxRetries: 1000, retryIntervalMilliseconds } } });
fluent.afterWebStarted(Blazor);
