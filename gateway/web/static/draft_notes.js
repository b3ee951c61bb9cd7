// @ts-check
// Shows what the marked rules say about a draft, after a pause in typing and again on sending.
(() => {
  "use strict";

  const typingPause = 800; // milliseconds
  const sendTimeout = 5000; // after which a form is sent without its check

  /** @typedef {{action: string, html: string}} Note */

  /**
   * @param {Note[]} notes
   * @param {string} action
   */
  const has = (notes, action) => notes.some((note) => note.action === action);

  /** @param {Note[]} notes */
  function outcomeOf(notes) {
    if (has(notes, "reject")) return "If you send this as it is, it will be rejected. You can then appeal.";
    if (has(notes, "hold")) return "If you send this as it is, it will not be published without a review.";
    return "You can still send this as it is.";
  }

  /** The notes of one form. */
  class DraftNotes {
    timer = 0;
    composing = false; // with an input method
    waiting = false; // Send was pressed, and the check has not answered yet
    /** @type {{draft: string, notes: Note[]} | null} the last check that has succeeded */
    latest = null;
    /** @type {string | null} the draft that may be sent without another check */
    accepted = null;
    /** @type {Note[] | null} null while the box has what the server rendered */
    shown = null;

    /**
     * @param {HTMLFormElement} form
     * @param {HTMLElement} box
     */
    constructor(form, box) {
      this.form = form;
      this.box = box;
      /** @type {{target: object, spaces: string[] | null}} */
      this.settings = JSON.parse(box.dataset.check ?? "");
      this.button = /** @type {HTMLButtonElement} */ (form.querySelector(".buttons button"));
      this.anyway = /** @type {HTMLButtonElement} */ (form.querySelector("button.anyway"));

      // The server must not check again. Both buttons send the same body, which the idempotency key is bound to.
      form.querySelector("[name=check_draft]")?.remove();
      this.anyway.removeAttribute("name");

      form.addEventListener("submit", (e) => this.onSubmit(e));
      form.addEventListener("compositionstart", () => this.composing = true);
      form.addEventListener("compositionend", () => this.composing = false);
      for (const type of ["input", "compositionend"]) form.addEventListener(type, () => this.schedule());
      form.addEventListener("click", (e) => { // restoring or discarding a saved draft sends no input event
        if (e.target instanceof Element && e.target.closest(".kept")) this.schedule();
      });
      const images = form.querySelector(".attachments ul");
      if (images) new MutationObserver(() => this.schedule()).observe(images, {childList: true});
      if (form.querySelector(".kept")) this.schedule();
    }

    /** @returns {string} the body of a check, or "" if there is nothing to check */
    draft() {
      const data = new FormData(this.form);
      const value = (/** @type {string} */ name) => data.get(name)?.toString();
      const {target, spaces} = this.settings;
      const place = value("space"); // a space, or a slash and a category
      const title = value("title");
      const text = (value("body") ?? value("text") ?? "").replaceAll("\r\n", "\n");
      const images = data.getAll("image").map((id) => ({id, alt: value("alt." + id)}));
      if (!title?.trim() && !text.trim() && !images.length) return "";
      if (spaces && !spaces.includes(place ?? "")) return "";

      const isCategory = place?.startsWith("/");
      return JSON.stringify({
        ...target,
        title,
        text,
        space: isCategory ? undefined : place,
        category: isCategory ? place?.slice(1) : place && "",
        tags: value("tags")?.split(/[,،，、]/).filter(Boolean),
        parentId: value("parent"),
        images: data.has("images") ? images : undefined,
      });
    }

    /**
     * Returns a draft's notes. A check that fails has none, and is repeated on sending.
     * @param {string} draft
     * @returns {Promise<Note[]>}
     */
    async check(draft) {
      if (!draft) return [];
      if (this.latest?.draft === draft) return this.latest.notes;

      const query = new URLSearchParams({lang: document.documentElement.lang});
      const space = new URL(this.form.action).searchParams.get("space");
      if (space) query.set("space", space);
      const headers = {"Content-Type": "application/json", "X-CSRF-Token": this.form.csrf_token.value};
      const notes = await fetch("/api/drafts/check?" + query, {method: "POST", headers, body: draft})
        .then((response) => response.json())
        .then((result) => result.notes, () => null);
      if (notes) this.latest = {draft, notes};
      return notes ?? [];
    }

    schedule() {
      clearTimeout(this.timer);
      this.timer = setTimeout(async () => {
        if (this.composing || !this.form.isConnected) return;
        const draft = this.draft();
        const notes = await this.check(draft);
        if (draft === this.draft() && !this.waiting && draft !== this.accepted) this.show(notes);
      }, typingPause);
    }

    /**
     * Replaces the notes only if they differ, so that a screen reader announces them once.
     * @param {Note[]} notes
     * @returns {boolean} whether they differ
     */
    show(notes) {
      if (JSON.stringify(notes) === JSON.stringify(this.shown)) return false;
      this.shown = notes;

      // A page that is scrolled to its end would move if it became shorter.
      if (this.box.firstChild) this.form.style.minHeight = this.form.offsetHeight + "px";
      const messages = notes.map(({html}) =>
        Object.assign(document.createElement("div"), {dir: "auto", innerHTML: html}));
      this.box.replaceChildren(...messages);
      for (const link of this.box.querySelectorAll("a")) link.target = "_blank";
      if (notes.length) this.box.append(Object.assign(document.createElement("p"), {textContent: outcomeOf(notes)}));
      this.anyway.hidden = !notes.length;
      keepVisible();
      return true;
    }

    /**
     * Delays the form until its draft is checked.
     * @param {SubmitEvent} e
     */
    onSubmit(e) {
      if (e.defaultPrevented) return; // attachments.js submits the form again after its uploads
      clearTimeout(this.timer);
      const draft = this.draft();
      if (e.submitter === this.anyway || !draft) this.accepted = draft;
      if (draft === this.accepted) return this.setWaiting(false);

      e.preventDefault();
      e.stopPropagation();
      if (!this.waiting) this.checkAndSend(draft);
    }

    /**
     * Sends the form, unless it would be held or rejected, or has a note that its author has not seen.
     * @param {string} draft
     */
    async checkAndSend(draft) {
      const after = (/** @type {number} */ delay) => new Promise((resolve) => setTimeout(resolve, delay));
      this.setWaiting(true);
      const notes = await Promise.race([this.check(draft), after(sendTimeout).then(() => [])]);
      await after(0); // a form ignores requestSubmit during its submit event
      if (!this.waiting) return; // Send anyway was faster
      this.setWaiting(false);
      if (draft !== this.draft()) return this.form.requestSubmit();

      const hasUnseen = notes.some((note) => !this.shown?.some(({html}) => html === note.html));
      if (!hasUnseen && !has(notes, "reject") && !has(notes, "hold")) {
        this.accepted = draft;
        return this.form.requestSubmit();
      }

      if (!this.show(notes)) this.box.focus({preventScroll: true}); // tells a screen reader why nothing was sent
      this.anyway.scrollIntoView({block: "nearest"});
      this.box.scrollIntoView({block: "nearest"});
    }

    /** @param {boolean} waiting */
    setWaiting(waiting) {
      if (waiting !== this.waiting) this.button.ariaBusy = waiting ? "true" : null;
      this.waiting = waiting;
    }
  }

  /** Makes notes stick to the bottom of the screen, above a phone's keyboard, unless they would cover much of it. */
  function keepVisible() {
    const {height, offsetTop} = visualViewport ?? {height: innerHeight, offsetTop: 0};
    let tallest = 0;
    for (const box of document.querySelectorAll(".draft-notes")) {
      if (!(box instanceof HTMLElement)) continue;
      const fits = box.offsetHeight < height / 3;
      box.style.bottom = fits ? innerHeight - height - offsetTop + 8 + "px" : "";
      if (fits) tallest = Math.max(tallest, box.offsetHeight);
    }
    document.documentElement.style.setProperty("--draft-notes-height", tallest + "px");
  }

  /** @param {HTMLFormElement} form */
  function enhance(form) {
    const box = form.querySelector(".draft-notes");
    if (box instanceof HTMLElement) new DraftNotes(form, box);
  }

  for (const form of document.forms) enhance(form);
  document.addEventListener("form:added", (e) => enhance(/** @type {HTMLFormElement} */ (e.target)));
  for (const type of ["resize", "scroll"]) visualViewport?.addEventListener(type, keepVisible);
})();
