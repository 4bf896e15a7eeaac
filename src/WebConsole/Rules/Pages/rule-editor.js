// A transparent textarea lies over a copy of its text, which has the line numbers, the colors and the error marks.
const parts = /^( *(?:- )*)(?:(#.*)|([\w.]+:)(?= |$))?(.*)$/s;
const paintedLinesMax = 5000;

function paint(area) {
  const lines = area.value.split("\n");
  if (lines.length > paintedLinesMax) lines.push(lines.splice(paintedLinesMax).join("\n"));
  area.previousElementSibling.replaceChildren(...lines.map(text => {
    const [, indent, comment, key, rest] = parts.exec(text);
    const line = document.createElement("div");
    const word = Object.assign(document.createElement("span"), { className: key ? "yaml-key" : "quiet", textContent: key ?? comment });
    line.append(indent, word, rest);
    return line;
  }));
}

async function reportChange(area, owner) {
  try {
    if (area.isConnected) await owner.invokeMethodAsync("ChangedAsync");
  } catch (error) {
    // The console rejects a call that crosses its removal of the editor.
    if (area.isConnected) throw error;
  }
}

export function attach(area, text, owner) {
  let timer;
  const report = () => {
    timer = clearTimeout(timer);
    reportChange(area, owner);
  };
  area.value = text;
  area.disabled = false;
  paint(area);
  area.addEventListener("input", () => {
    paint(area);
    clearTimeout(timer);
    timer = setTimeout(report, 300);
  });
  // A click on a link must find the page aware of the change.
  area.addEventListener("blur", () => timer && report());
  area.addEventListener("keydown", event => {
    if (event.key !== "Enter" || event.isComposing || area.readOnly) return;
    const [, indent] = parts.exec(area.value.slice(0, area.selectionStart).split("\n").pop());
    // Unlike setRangeText, this keeps the undo history.
    if (document.execCommand("insertText", false, "\n" + " ".repeat(indent.length))) event.preventDefault();
  });
}

// Blazor rejects an empty stream, so there is one extra character.
export const read = area => new Blob(["\n", area?.value ?? ""]);

export function mark(area, lines) {
  [...area?.previousElementSibling.children ?? []].forEach((line, index) => line.classList.toggle("invalid", lines.includes(index + 1)));
}

export function moveTo(area, line, column) {
  if (!area) return;
  const index = area.value.split("\n", line - 1).reduce((sum, text) => sum + text.length + 1, column - 1);
  area.focus({ preventScroll: true });
  area.setSelectionRange(index, index);
  area.previousElementSibling.children[line - 1]?.scrollIntoView({ block: "nearest", inline: "start" });
}

export function download(name, text) {
  const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  URL.revokeObjectURL(href);
}
