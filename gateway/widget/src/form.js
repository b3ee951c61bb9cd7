import {button, fill, h} from "./dom.js";
import {explain} from "./http.js";
import {load, randomKey, save} from "./storage.js";

/** @typedef {import("./thread.js").Thread} Thread */

/** A text field whose content survives reloads, sign-in redirects and failed requests. */
export class Draft {
  /** @type {(() => void) | undefined} */
  onChange;

  /**
   * @param {Thread} thread
   * @param {string} name identifies the draft within the page
   * @param {{label: string, initial?: string, optional?: boolean, images?: Attachment[]}} options
   */
  constructor(thread, name, {label, initial = "", optional, images = []}) {
    this.storageKey = Draft.#key(thread, name);
    const saved = load(this.storageKey);
    /** The idempotency key. It changes with the text, so sending the same text again cannot post it twice. */
    this.key = saved?.key ?? randomKey();
    this.optional = optional;
    /** @type {Attachment[]} */
    this.images = saved?.images ?? structuredClone(images);
    this.field = h("textarea", {"aria-label": label, placeholder: label, dir: "auto", rows: 3,
      required: !optional && !this.images.length});
    this.field.value = saved?.text ?? initial;
    this.field.addEventListener("input", () => this.changed());
  }

  get isEmpty() {
    return !this.field.value && !this.images.length;
  }

  /** Saves the draft after a change to its text or images. */
  changed() {
    this.key = randomKey();
    this.field.required = !this.optional && !this.images.length;
    save(this.storageKey, this.isEmpty ? null : {text: this.field.value, images: this.images, key: this.key});
    this.onChange?.();
  }

  /**
   * @param {Thread} thread
   * @param {string} name
   */
  static exists(thread, name) {
    return load(Draft.#key(thread, name)) !== null;
  }

  /**
   * @param {Thread} thread
   * @param {string} name
   */
  static #key(thread, name) {
    return `draft ${thread.identity} ${name}`;
  }

  discard() {
    this.field.value = "";
    this.images = [];
    this.changed();
    this.field.form?.removeAttribute("style"); // the height that its notes reserved
  }
}

/** A form that sends one request at a time, and shows why it failed without losing what was typed. */
export class Form {
  buttons = h("div", {class: "buttons"});
  #error = h("p", {class: "error", role: "alert"});

  /**
   * @param {Thread} thread
   * @param {import("./dom.js").Child[]} fields
   * @param {() => Promise<unknown>} send
   */
  constructor(thread, fields, send) {
    this.thread = thread;
    this.element = h("form", {}, ...fields, this.#error, this.buttons);
    this.element.addEventListener("submit", (event) => {
      event.preventDefault();
      if (this.element.ariaBusy !== "true") this.#submit(send);
    });
    // The host page cannot tell that these events come from a text field, and would run its shortcuts.
    for (const type of ["keydown", "keypress", "keyup"]) {
      this.element.addEventListener(type, (event) => event.stopPropagation());
    }
    this.element.addEventListener("keydown", (event) => {
      if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) this.element.requestSubmit();
    });
  }

  /**
   * Adds the usual two buttons.
   * @param {string} label of the submit button
   * @param {() => void} cancel
   */
  withButtons(label, cancel) {
    fill(this.buttons, button("ghost", cancel, this.thread.text.get("cancel")), h("button", {class: "primary"}, label));
    return this;
  }

  /** Updates the form after the reader has signed in or out. */
  update() {}

  /** @param {() => Promise<unknown>} send */
  async #submit(send) {
    const fields = this.element.querySelectorAll("textarea");
    /** @param {boolean} busy */
    const setBusy = (busy) => {
      this.element.ariaBusy = String(busy);
      for (const field of fields) field.readOnly = busy;
    };
    setBusy(true);
    fill(this.#error);
    await send().catch((error) => fill(this.#error, explain(error, this.thread.text)));
    setBusy(false);
  }
}
