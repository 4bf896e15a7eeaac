// The combobox of ConditionInput.razor. Suggestions come from events, so they are only ever set as text.
const urlLengthMax = 7000;
const list = () => document.getElementById("condition-words");
const before = input => input.value.slice(0, input.selectionStart);
let shown = null, chosen = -1, hasMoved = false, running = null;

function hide(input) {
  list().hidden = true;
  input.setAttribute("aria-expanded", "false");
  select(input, -1);
}

function close(input) {
  running?.abort();
  hide(input);
}

function select(input, index) {
  chosen = index;
  [...list().children].forEach((item, i) => item.setAttribute("aria-selected", i === index));
  if (index < 0) return input.removeAttribute("aria-activedescendant");
  input.setAttribute("aria-activedescendant", `word-${index}`);
}

function accept(input, index) {
  if (!shown.items[index] || shown.text !== before(input)) return;
  const { text } = shown.items[index];
  const rest = shown.start < shown.text.length ? /^[\w.@]*["`]?/.exec(input.value.slice(input.selectionStart))[0] : "";
  input.setRangeText(text, shown.start, input.selectionStart + rest.length, "end");
  close(input);
  if (/[ (=]$/.test(text)) suggest(input);
}

function show(input, answer) {
  const kept = hasMoved && shown.items[chosen]?.text;
  shown = answer;
  if (!answer.items.length) return hide(input);
  list().replaceChildren(...answer.items.map(({ label, kind }, i) => {
    const item = Object.assign(document.createElement("li"), { id: `word-${i}`, role: "option" });
    item.append(...[label, kind].map(textContent => Object.assign(document.createElement("span"), { textContent })));
    item.addEventListener("pointerdown", press => { press.preventDefault(); accept(input, i); });
    return item;
  }));
  list().hidden = false;
  list().style.left = `clamp(0px, ${answer.start}ch - ${input.scrollLeft}px, 100% - ${list().offsetWidth}px)`;
  input.setAttribute("aria-expanded", "true");
  // Nothing is selected before a word has begun, so that Tab can leave the box.
  select(input, kept ? answer.items.findIndex(item => item.text === kept) : answer.start < answer.text.length ? 0 : -1);
}

async function ask(input, signal, extra) {
  const text = before(input);
  const query = { ...document.querySelector(".time-picker")?.dataset, ...("stages" in input.dataset && { stages: "" }), ...extra, text };
  const url = `complete?${new URLSearchParams(query)}`; // Relative, so that it stays in the tenant.
  const answer = url.length <= urlLengthMax && await fetch(url, { signal }).then(response => response.json()).catch(() => null);
  if (signal.aborted || !input.isConnected || !answer?.items) return;
  show(input, { ...answer, text });
  if (answer.isPartial) ask(input, signal, { wait: "" });
}

// Until the console answers, the last list or the schema is narrowed, so that Tab works on a slow connection too.
function guess(input) {
  const text = before(input);
  const word = /[\w.@]*$/.exec(text.slice(-200))[0], start = text.length - word.length;
  const known = shown?.start === start && text.startsWith(shown.text) ? shown.items : [];
  const schema = /\||[:=<>"]\s*$/.test(text.slice(0, start)) ? [] : input.dataset.schema.split(" ");
  const fields = schema.filter(name => !known.some(item => item.text === name)).map(name => ({ label: name, text: name, kind: "field" }));
  const items = [...known, ...fields].filter(item => word && `.${item.label}`.includes(`.${word}`) && item.text.trim() !== word);
  return { text, start, items: items.slice(0, 15) };
}

function suggest(input) {
  running?.abort();
  [running, hasMoved] = [new AbortController(), false];
  show(input, guess(input));
  ask(input, running.signal);
}

document.addEventListener("input", event => { if (event.target.id === "condition") suggest(event.target); });
document.addEventListener("click", event => { if (event.target.id === "condition") close(event.target); });

document.addEventListener("keydown", event => {
  const { target: input, key } = event;
  if (key === "/" && !/^(INPUT|SELECT|TEXTAREA)$/.test(input.tagName) && document.getElementById("condition")) {
    event.preventDefault();
    return document.getElementById("condition").focus();
  }
  if (input.id !== "condition" || event.isComposing) return;
  if (key === "ArrowDown" && list().hidden) suggest(input);
  else if ((key === "ArrowDown" || key === "ArrowUp") && !list().hidden) {
    hasMoved = true;
    select(input, (key === "ArrowDown" ? chosen + 1 : Math.max(chosen, 0) + shown.items.length - 1) % shown.items.length);
  } else if (chosen >= 0 && ((key === "Tab" && !event.shiftKey) || (key === "Enter" && hasMoved))) {
    accept(input, chosen);
  } else {
    if (["Enter", "Escape", "ArrowLeft", "ArrowRight", "Home", "End"].includes(key)) close(input);
    return;
  }
  event.preventDefault();
});

// Browsers do not report a change by a script. Reporting it any earlier would let the server overwrite what has been typed since.
document.addEventListener("focusout", ({ target: input }) => {
  if (input.id !== "condition" || !input.isConnected) return;
  close(input);
  input.dispatchEvent(new Event("change", { bubbles: true }));
});
