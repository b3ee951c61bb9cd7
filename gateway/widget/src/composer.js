import {startChallenge} from "../../web/static/altcha.js";
import {button, h, render} from "./dom.js";
import {draftNotes} from "./draft_notes.js";
import {Editor} from "./editor.js";
import {Draft, Form} from "./form.js";
import {urlOf} from "./http.js";
import {ImagePicker} from "./images.js";

/** The form for a new comment or a reply. Visitors can write first and sign in afterward. */
export class Composer extends Form {
  #guestName;
  #guestEmail;
  #notes;
  /** @type {ReturnType<typeof startChallenge> | undefined} */
  #solution;

  /**
   * @param {import("./thread.js").Thread} thread
   * @param {{comment: CommentData, close: () => void}} [parent]
   */
  constructor(thread, parent) {
    const {text} = thread;
    const label = parent ? text.get("replyTo", parent.comment.author.name) : text.get("write");
    const draft = new Draft(thread, parent ? `reply ${parent.comment.id}` : "comment", {label});
    const picker = new ImagePicker(thread, draft);
    const editor = new Editor(thread, draft.field);
    super(thread, [editor.element, picker.element], () => this.#send());
    this.editor = editor;
    this.picker = picker;
    this.draft = draft;
    this.parent = parent;
    const name = text.get("guestName");
    this.#guestName = h("input", {"aria-label": name, placeholder: name, autocomplete: "nickname", required: true});
    const email = text.get("guestEmail");
    this.#guestEmail = h("input", {"aria-label": email, placeholder: email, type: "email", autocomplete: "email"});
    this.#notes = draftNotes(thread, draft, () => ({parentId: parent?.comment.id, guestName: this.#guestName.value}));
    for (const field of [this.#guestName, draft.field]) field.addEventListener("input", () => this.#startChallenge());
    // The form stays open once it was used. If it followed the focus, it would close during a click on one of its buttons.
    this.element.classList.toggle("compact", !parent && draft.isEmpty);
    for (const type of ["focusin", "input", "dragenter"]) {
      this.element.addEventListener(type, () => this.element.classList.remove("compact"), {capture: true});
    }
    this.update();
  }

  #startChallenge() {
    if (this.thread.access === "open") this.#solution ??= startChallenge(urlOf("/api/embed/challenge"));
  }

  update() {
    const {text, access} = this.thread;
    const submit = text.get(this.parent ? "reply" : "comment");
    const askEmail = this.thread.data?.askEmail;
    this.buttons.classList.toggle("signin", access === "anonymous");
    render(this.buttons, [access, askEmail, this.picker.allowed], () => [
      this.picker.allowed && this.picker.button,
      access === "open" ? this.#guestName : !askEmail && h("small", {}, text.get("markdown")),
      askEmail && this.#guestEmail,
      askEmail && h("p", {class: "privacy"}, text.get("guestEmailHint")),
      this.#notes.element,
      this.parent && button("ghost", () => this.#close(), text.get("cancel")),
      this.parent && access === "open" && button("ghost", () => this.thread.signIn(), text.get("signIn")),
      this.#notes.anyway,
      access === "open" && h("button", {class: "primary"}, text.get("commentAsGuest")),
      access === "anonymous" && h("button", {class: "primary", formnovalidate: true}, text.get("signInToComment")),
      access === "signedIn" && h("button", {class: "primary"}, submit),
    ]);
  }

  async #send() {
    const {thread, draft} = this;
    if (thread.access === "anonymous") return thread.signIn();
    const images = await this.picker.references();
    if (!images || !await this.#notes.maySend()) return;
    if (thread.access === "open") {
      const grant = {guestName: this.#guestName.value.trim(), altcha: await this.#solution?.()};
      await thread.session.signIn(grant, thread.api.language);
      this.#solution = undefined;
    }
    const title = thread.host.getAttribute("page-title") ?? document.title;
    const comment = {text: draft.field.value, parentId: this.parent?.comment.id, title, ...images.length && {images}};
    const email = (thread.data?.askEmail && this.#guestEmail.value) || undefined;
    const {id} = await thread.api.create({...comment, email}, draft.key);
    this.#close();
    await thread.showOwn(id);
  }

  /** Removes everything that the reader has entered. */
  clear() {
    this.#guestName.value = "";
    this.#guestEmail.value = "";
    this.#close();
  }

  #close() {
    this.draft.discard();
    this.editor.edit();
    this.picker.reset();
    this.parent?.close();
  }
}
