// @ts-check
// Uploads the images that are chosen, pasted or dropped into a composer, and keeps them with its draft.
(() => {
  "use strict";

  const maxImages = 4;

  /** @typedef {{id: string, alt?: string}} Upload */

  /**
   * @template {keyof HTMLElementTagNameMap} T
   * @param {T} tag
   * @param {Partial<HTMLElementTagNameMap[T]>} properties
   * @returns {HTMLElementTagNameMap[T]}
   */
  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

  /** The images of one form. */
  class Attachments {
    pending = 0; // uploads
    queue = Promise.resolve(); // one upload at a time
    /** @type {(() => void) | null} */
    afterUploads = null;
    message = create("p", {role: "alert"});

    /**
     * @param {HTMLFormElement} form
     * @param {HTMLElement} box
     */
    constructor(form, box) {
      this.form = form;
      this.box = box;
      /** @type {Promise<typeof import("./image_upload.js")>} */
      this.uploader = import(box.dataset.uploader ?? "");
      this.list = /** @type {HTMLUListElement} */ (box.querySelector("ul"));
      const shown = this.uploads(), action = new URL(form.action);
      this.original = JSON.stringify(shown);
      // drafts.js deletes entries with this prefix when the form was sent, at sign-out, and when they are old.
      this.draftName = ["draft " + document.body.dataset.user, action.pathname + action.search,
        this.value("parent"), "images"].join(" ");
      this.list.replaceChildren(...(this.draft() ?? shown).map((upload) => this.row(upload)));
      this.list.addEventListener("input", () => this.saveDraft());
      box.append(this.message);
      form.addEventListener("submit", (e) => this.onSubmit(e));
      const picker = box.querySelector("label.picker");
      if (picker) this.acceptFiles(picker);
    }

    /** @param {string} name */
    value(name) {
      return String(new FormData(this.form).get(name) ?? "");
    }

    /** @returns {Upload[]} */
    uploads() {
      return new FormData(this.form).getAll("image").map((id) => ({id: String(id), alt: this.value("alt." + id)}));
    }

    /** @returns {Upload[] | null} the draft's images, unless the server has deleted them or the item has changed */
    draft() {
      try {
        const {text, was, at} = JSON.parse(localStorage[this.draftName]);
        return was === this.original && at > Date.now() - 23 * 3600 * 1000 ? JSON.parse(text) : null;
      } catch {
        return null;
      }
    }

    /** @param {string} [sent] the form's idempotency key */
    saveDraft(sent) {
      const text = JSON.stringify(this.uploads());
      try {
        if (text === this.original) localStorage.removeItem(this.draftName);
        else localStorage[this.draftName] = JSON.stringify({text, was: this.original, at: Date.now(), sent});
      } catch { /* the storage is full or turned off */ }
    }

    /** @param {Upload} upload */
    row({id, alt = ""}) {
      const row = document.createElement("li"), remove = create("button", {type: "button", className: "ghost"});
      remove.dataset.icon = "trash";
      remove.title = remove.ariaLabel = "Remove image";
      remove.onclick = () => {
        row.remove();
        this.message.textContent = "";
        this.saveDraft();
        this.form.querySelector("textarea")?.focus();
      };
      const description = create("input", {name: "alt." + id, value: alt, maxLength: 1000, dir: "auto",
        ariaLabel: "Image description", placeholder: "Describe the image for people who cannot see it"});
      row.onkeydown = (e) => e.target !== description || e.key !== "Enter" || e.isComposing; // it would send the form
      const reference = create("input", {type: "hidden", name: "image", value: id});
      const thumbnail = create("img", {src: `/images/${id}/thumbnail`, alt: ""});
      row.append(reference, thumbnail, description, remove);
      return row;
    }

    /**
     * Replaces the plain file field with a button, and listens for pasted and dropped files.
     * @param {Element} picker
     */
    acceptFiles(picker) {
      const {form} = this, input = create("input", {type: "file", accept: "image/*", multiple: true, hidden: true});
      const button = create("button", {type: "button", className: "ghost", textContent: "Add images"});
      button.dataset.icon = "image";
      button.onclick = () => input.click();
      input.onchange = () => {
        this.add(input.files ?? []);
        input.value = "";
      };
      picker.replaceWith(button, input);
      form.querySelector("[name=upload]")?.remove();
      form.enctype = "application/x-www-form-urlencoded";
      form.addEventListener("paste", (e) => {
        const data = e.clipboardData; // office programs put a picture of the copied text beside it
        if (!data?.files.length || data.types.includes("text/html") && data.getData("text/plain")) return;
        e.preventDefault();
        this.add(data.files);
      });
      form.ondragover = (e) => !form.classList.toggle("dropping", e.dataTransfer?.types.includes("Files") ?? false);
      form.ondragleave = () => form.classList.remove("dropping");
      form.ondrop = (e) => {
        form.classList.remove("dropping");
        if (!e.dataTransfer?.files.length) return;
        e.preventDefault();
        this.add(e.dataTransfer.files);
      };
    }

    /** @param {Iterable<File>} files */
    add(files) {
      this.message.textContent = "";
      for (const file of files) {
        if (this.list.children.length >= maxImages) return this.say(file, "You can attach at most 4 images.");
        const placeholder = create("li", {});
        placeholder.append(create("span", {role: "status", ariaBusy: "true", textContent: "Uploading…"}));
        this.list.append(placeholder);
        this.pending++;
        this.queue = this.queue.then(() => this.upload(file, placeholder));
      }
    }

    /**
     * @param {File} file
     * @param {Element} placeholder
     */
    async upload(file, placeholder) {
      const place = this.form.elements.namedItem("space") ? this.value("space") || "-" : this.box.dataset.space;
      const space = place?.startsWith("/") ? "-" : place; // a category is part of the default space
      const headers = {"Content-Type": "application/octet-stream", "X-CSRF-Token": this.value("csrf_token")};
      const send = async (/** @type {Blob} */ body) => {
        const url = "/api/images?space=" + space + "&lang=" + document.documentElement.lang;
        const response = await fetch(url, {method: "POST", headers, body});
        const json = await response.json().catch(() => ({}));
        return response.ok ? json : Promise.reject({status: response.status, detail: json.detail});
      };
      const result = await this.uploader.then(({uploadImage}) => uploadImage(file, send)).catch((error) => error);
      if (result.id) {
        placeholder.replaceWith(this.row(result));
        this.saveDraft();
        if (result.animated) this.say(file, "Only the first frame of an animation is shown.");
      } else {
        placeholder.remove();
        this.say(file, result.detail ?? "The upload failed. Check your connection and try again.");
        this.afterUploads = null; // the author decides whether to post without the image
      }
      if (--this.pending === 0) this.afterUploads?.();
    }

    /**
     * @param {File} file
     * @param {string} text
     */
    say(file, text) {
      this.message.append(create("bdi", {textContent: file.name}), ": " + text, create("br", {}));
    }

    /**
     * Delays the form until its uploads are done.
     * @param {SubmitEvent} e
     */
    onSubmit(e) {
      this.afterUploads = null;
      if (!this.pending) return this.saveDraft(this.value("idempotency_key"));
      e.preventDefault();
      e.stopPropagation();
      this.afterUploads = () => this.form.requestSubmit(e.submitter);
    }
  }

  /** @param {HTMLFormElement} form */
  function enhance(form) {
    const box = form.querySelector(".attachments");
    if (box instanceof HTMLElement) new Attachments(form, box);
  }

  for (const form of document.forms) enhance(form);
  document.addEventListener("form:added", (e) => enhance(/** @type {HTMLFormElement} */ (e.target)));
})();
