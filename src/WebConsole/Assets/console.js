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

const entityKinds = {
  "source.ip": "address", "destination.ip": "address", "host.name": "host",
  "user.name": "user", "source.user.name": "user", "destination.user.name": "user",
};
const pivotMargin = 30 * 60 * 1000;

// The time of a pivot: that of an enclosing element, else the page's range, else the hour around the value's event.
function timeOf(value) {
  const source = value.closest("[data-since], [data-until]") ?? document.querySelector(".time-picker:is([data-since], [data-range])");
  const at = Date.parse(value.closest("[data-at]")?.dataset.at);
  if (!source && at) return { since: new Date(at - pivotMargin).toISOString(), until: new Date(at + pivotMargin).toISOString() };
  const all = source?.dataset ?? Object.fromEntries(new URLSearchParams(location.search));
  return Object.fromEntries(["since", "until", "range", "clock"].filter(name => all[name]).map(name => [name, all[name]]));
}

function narrowed(condition) {
  const query = new URLSearchParams(location.search);
  const { filter = query.get("where"), stages = "" } = document.querySelector("[data-where]")?.dataset ?? {};
  const before = filter?.trim();
  const after = before ? `${/\bor\b|\|\|/i.test(before) ? `(${before})` : before} and ${condition}` : condition;
  query.set("where", `${after} ${stages}`.trim());
  return `${location.pathname}?${query}`;
}

// The path below which the pages of this tenant are (Shared/SiteRoot.cs).
const root = new URL(document.baseURI).pathname.slice(0, -1);

function pivots(value) {
  const { field, quoted, value: text } = value.dataset;
  const condition = field === "tags" ? `tags has ${quote(text)}` : `${quoted ?? field} == ${quote(text)}`;
  const page = location.pathname.slice(root.length);
  const columns = page.startsWith("/search") && new URLSearchParams(location.search).get("columns");
  const own = document.querySelector("[data-own]") && { own: "show" };
  const link = (path, query, site = root) => `${site}${path}?${new URLSearchParams({ ...query, ...timeOf(value), ...own })}`;
  const domains = document.querySelector("[data-domains]")?.dataset.domains;
  const search = where => link("/search", { where, ...(columns && { columns }), ...(domains && { domains }) });
  const entries = ["/search", "/live"].includes(page)
    ? [entry("Include", narrowed(condition)), entry("Exclude", narrowed(`not ${condition}`)), entry("Search only this", search(condition))]
    : [entry("Search only this", search(condition)), entry("Search all except this", search(`not ${condition}`))];
  const group = value.closest("[data-events]")?.dataset.events;
  if (group) entries.unshift(entry("Events of this row", group));
  const kind = entityKinds[field];
  // An entity page belongs to one domain: in a search over others, to that of the value's event.
  const site = value.closest("tr, aside")?.querySelector("[data-site]")?.dataset.site
    ?? (document.querySelector("[data-other-domains]") ? undefined : root);
  if (!kind || site === undefined) return entries;
  const entity = entry(`Open ${kind} page`, link(`/entities/${kind}`, { value: text }, site));
  if (site !== root) entity.target = "_top";
  return [...entries, entity];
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
  const title = document.createElement("p");
  title.textContent = value.dataset.field;
  menu.replaceChildren(title, ...pivots(value), entry("Copy", () => navigator.clipboard.writeText(value.textContent)));
  menu.showPopover();
  const [at, own] = [value.getBoundingClientRect(), menu.getBoundingClientRect()];
  menu.style.left = `${Math.max(8, Math.min(at.left, innerWidth - own.width - 8))}px`;
  menu.style.top = `${at.bottom + own.height + 8 > innerHeight ? Math.max(8, at.top - own.height - 4) : at.bottom + 4}px`;
  menu.querySelector("a").focus();
  menu.onbeforetoggle = toggle => { if (toggle.newState === "closed" && menu.contains(document.activeElement)) value.focus(); };
});

// The time zone is a cookie, so that the server has it before it renders anything (Shared/UserZone.cs).
const browserZone = `browser:${Intl.DateTimeFormat().resolvedOptions().timeZone}`;
const storedZone = () => /(?:^|; )massif-zone=([^;]*)/.exec(document.cookie)?.[1];

function setZone(zone) {
  document.cookie = `massif-zone=${zone}; path=/; max-age=34560000; samesite=lax`;
  if (storedZone() === zone) location.reload();
}

if (storedZone()?.startsWith("browser:") && storedZone() !== browserZone) setZone(browserZone);
document.addEventListener("submit", event => {
  if (!event.target.matches("[data-zone]")) return;
  event.preventDefault();
  const { value } = event.target.elements.zone;
  setZone(value === "browser" ? browserZone : value);
});

// The browser opens the address of a condition by itself. That is one way to the console and back instead of three.
document.addEventListener("submit", event => {
  if (!event.target.matches("[data-where]")) return;
  event.preventDefault();
  const [where, next] = [document.getElementById("condition").value.trim(), new URL(location.href)];
  if (where) next.searchParams.set("where", where);
  else next.searchParams.delete("where");
  Blazor.navigateTo(next.pathname + next.search);
});

// What saves or exports a query takes the one in the URL. While the box has another, a click runs that instead.
document.addEventListener("click", event => {
  const [box, notice] = ["condition", "condition-changed"].map(id => document.getElementById(id));
  if (!box) return;
  const applied = (new URLSearchParams(location.search).get("where") ?? "").replace(/[\r\n]/g, "");
  notice.hidden = box.value.trim() === applied.trim() || !event.target.closest?.("[data-uses-query] :is(a, summary, form button)");
  if (notice.hidden) return;
  event.preventDefault();
  event.stopPropagation();
  box.form.requestSubmit();
}, true);

// A dropdown stays within the page, and closes on Escape and on a click outside it.
document.addEventListener("toggle", event => {
  const box = event.target.matches("details.dropdown[open]") && event.target.querySelector(":scope > div");
  if (!box) return;
  box.style.left = "";
  if (box.getBoundingClientRect().left < document.querySelector("main").offsetLeft) box.style.left = "0";
}, true);
document.addEventListener("pointerdown", event => {
  for (const open of document.querySelectorAll("details.dropdown[open]")) open.open = open.contains(event.target);
});
document.addEventListener("keydown", event => {
  const open = event.key === "Escape" && document.querySelector("details.dropdown[open]");
  if (!open) return;
  open.open = false;
  open.querySelector("summary").focus();
});

// Escape cancels every open confirmation (Shared/ConfirmButton.razor).
document.addEventListener("keydown", event => {
  if (event.key === "Escape") for (const cancel of document.querySelectorAll("[data-escape]")) cancel.click();
});

// A button that appears under the pointer, such as Apply after Review, does not get the rest of a double click or of a held key.
const buttonOf = event => event.target.closest?.("button, fluent-button");
let firstClicked;
addEventListener("click", event => {
  const label = buttonOf(event)?.textContent;
  if (event.detail === 1) firstClicked = label;
  if (event.detail < 2 || label === undefined || label === firstClicked) return;
  event.preventDefault();
  event.stopPropagation();
}, true);
addEventListener("keydown", event => {
  if (!event.repeat || event.key !== "Enter" || !buttonOf(event)) return;
  event.preventDefault();
  event.stopPropagation();
}, true);

// Browsers submit a form with several fields on Enter only if its button is a native one.
document.addEventListener("keydown", event => {
  const field = event.target;
  if (event.key !== "Enter" || event.isComposing || event.defaultPrevented || !field.matches?.("form input")) return;
  const button = field.form.querySelector("fluent-button[type=submit]");
  if (!button || field.form.querySelectorAll("input:not([type=checkbox], [type=radio])").length < 2) return;
  event.preventDefault();
  if (button.hasAttribute("disabled") || event.repeat) return;
  field.dispatchEvent(new Event("change", { bubbles: true }));
  field.form.requestSubmit();
});

// Browsers silently cut a text that exceeds maxlength. It is refused as a whole instead.
document.addEventListener("beforeinput", event => {
  const field = event.target;
  if (!(field.maxLength > 0) || !event.data || event.isComposing) return;
  const length = field.value.length - (field.selectionEnd - field.selectionStart) + event.data.replaceAll("\r\n", "\n").length;
  if (length <= field.maxLength) return;
  event.preventDefault();
  const count = number => number.toLocaleString("en");
  field.setCustomValidity(`Not inserted: the text would have ${count(length)} characters, and the limit is ${count(field.maxLength)}.`);
  field.reportValidity();
  for (const next of ["keydown", "input", "blur"]) field.addEventListener(next, () => field.setCustomValidity(""), { once: true });
});

const fluent = await import(document.body.dataset.fluent);
fluent.beforeWebStart({});
const retryIntervalMilliseconds = retry => Math.min(500 * retry, 5000);
await Blazor.start({ circuit: { reconnectionOptions: { maxRetries: 1000, retryIntervalMilliseconds } } });
fluent.afterWebStarted(Blazor);
