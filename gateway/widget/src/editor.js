import {button, fill, h, icon} from "./dom.js";
import {explain} from "./http.js";
import {parseMarkup} from "./markup.js";

/**
 * A tool either wraps the selection in marks, or puts a prefix before each selected line.
 * @typedef {{name: Parameters<typeof icon>[0], marks?: [string, string], prefix?: string, key?: string}} Tool
 */

/** @type {Tool[]} */
const tools = [
  {name: "bold", marks: ["**", "**"], key: "b"},
  {name: "italic", marks: ["*", "*"], key: "i"},
  {name: "link", marks: ["[", "](https://)"], key: "k"},
  {name: "quote", prefix: "> "},
  {name: "code", marks: ["`", "`"]},
  {name: "list", prefix: "- "},
];

/**
 * @param {HTMLTextAreaElement} field
 * @param {Tool} tool
 */
function apply(field, {name, marks = ["", ""], prefix}) {
  const {value, selectionStart, selectionEnd} = field;
  const start = prefix ? value.slice(0, selectionStart).lastIndexOf("\n") + 1 : selectionStart;
  const selected = value.slice(start, selectionEnd).trimEnd(); // a space before the closing mark would disable it
  const text = prefix ? selected.replace(/^/gm, prefix) : selected;
  const [open, close] = name === "code" && text.includes("\n") ? ["\n```\n", "\n```\n"] : marks;
  field.focus();
  field.setSelectionRange(start, start + selected.length);
  document.execCommand("insertText", false, open + text + close); // unlike setRangeText, it keeps the undo history
  if (!prefix) field.setSelectionRange(start + open.length, start + open.length + text.length);
}

/** A Markdown field with a toolbar and a preview. */
export class Editor {
  #preview = h("div", {dir: "auto", role: "status", hidden: true});
  #thread;
  #field;
  #buttons;
  #toggle;

  /**
   * @param {import("./thread.js").Thread} thread
   * @param {HTMLTextAreaElement} field
   */
  constructor(thread, field) {
    const {text} = thread;
    this.#thread = thread;
    this.#field = field;
    this.#buttons = tools.map((tool) => Object.assign(button("ghost", () => apply(field, tool), icon(tool.name)),
      {title: text.get(tool.name), ariaLabel: text.get(tool.name), tabIndex: -1}));
    this.#toggle = button("ghost", () => field.hidden ? this.edit() : this.#showPreview(), text.get("preview"));
    this.#toggle.ariaPressed = "false";
    const all = [...this.#buttons, this.#toggle];
    /** @param {KeyboardEvent} event */
    const keydown = (event) => { // the toolbar is one tab stop, and arrow keys move within it
      const step = Number(event.key === "ArrowRight") - Number(event.key === "ArrowLeft");
      if (step) all.at((all.findIndex((b) => b === event.target) + step) % all.length)?.focus();
    };
    const toolbar = h("div", {class: "toolbar", role: "toolbar", "aria-label": text.get("formatting"), keydown}, ...all);
    this.element = h("div", {}, toolbar, field, this.#preview);
    field.addEventListener("invalid", () => this.edit());
    field.addEventListener("keydown", (event) => {
      const tool = (event.ctrlKey || event.metaKey) && !event.altKey && tools.find(({key}) => key === event.key);
      if (!tool) return;
      event.preventDefault();
      apply(field, tool);
    });
  }

  /** Closes the preview. */
  edit() {
    this.#setPreviewing(false);
  }

  async #showPreview() {
    const {api, text} = this.#thread;
    this.#setPreviewing(true);
    fill(this.#preview, await api.preview(this.#field.value).then(
      (html) => html ? parseMarkup(html, text) : text.get("emptyPreview"), (error) => explain(error, text)));
  }

  /** @param {boolean} previewing */
  #setPreviewing(previewing) {
    this.#field.hidden = previewing;
    this.#preview.hidden = !previewing;
    this.#preview.className = previewing ? "text preview" : "";
    this.#toggle.ariaPressed = String(previewing);
    for (const tool of this.#buttons) tool.disabled = previewing;
    fill(this.#preview);
  }
}
