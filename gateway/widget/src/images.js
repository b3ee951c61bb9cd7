// Shows the images of comments, and attaches images to drafts.
import {uploadImage} from "../../web/static/image_upload.js";
import {button, fill, h, icon} from "./dom.js";
import {explain, urlOf} from "./http.js";

/** @typedef {import("./thread.js").Thread} Thread */

const maxImages = 4, shownWidth = 640, shownHeight = 480;

/**
 * Creates a thumbnail. If its signed URL has expired, it asks for a new one. If that does not help, as with a blocked
 * image, a note replaces the thumbnail and its link.
 * @param {Thread} thread
 * @param {Attachment} image
 * @param {string} alt
 */
function thumbnail({api, text}, image, alt) {
  const scale = Math.min(1, shownWidth / image.width, shownHeight / image.height);
  const element = h("img", {alt, width: Math.ceil(image.width * scale), height: Math.ceil(image.height * scale),
    loading: "lazy", referrerpolicy: "no-referrer", src: urlOf(image.thumbnailUrl).href});
  const showNote = () => (element.closest("a") ?? element)
    .replaceWith(h("span", {class: "note"}, icon("image"), text.get("noImage")));
  element.addEventListener("error", () => api.signImage(image.id).then((signed) => {
    element.addEventListener("error", showNote);
    element.src = urlOf(signed.thumbnailUrl).href;
  }, showNote), {once: true});
  return element;
}

/**
 * Shows thumbnails that open their images in a new tab.
 * @param {Thread} thread
 * @param {Attachment[]} [images]
 */
export const gallery = (thread, images) => images && h("div", {class: "images"}, ...images.map((image) => {
  /** @param {MouseEvent} event */
  const click = (event) => {
    const tab = image.url.includes("?") && open(); // a signed URL may have expired
    if (!tab) return;
    event.preventDefault();
    tab.opener = null;
    thread.api.signImage(image.id).then(({url}) => tab.location = urlOf(url).href, () => tab.close());
  };
  return h("a", {href: image.url, target: "_blank", rel: "noopener noreferrer", title: image.alt, click},
    thumbnail(thread, image, image.alt || thread.text.get("noAlt")));
}));

/** The images of a draft. Files are uploaded as soon as they are chosen, pasted or dropped. */
export class ImagePicker {
  #list = h("ul");
  #message = h("p", {class: "error", role: "alert"});
  #uploads = Promise.resolve(true);

  /**
   * @param {Thread} thread
   * @param {import("./form.js").Draft} draft
   */
  constructor(thread, draft) {
    this.thread = thread;
    this.draft = draft;
    const input = h("input", {type: "file", accept: "image/*", multiple: true, hidden: true, change: () => {
      this.#add(input.files ?? []);
      input.value = "";
    }});
    this.button = button("ghost attach", () => input.click(), icon("image"), thread.text.get("addImages"));
    this.element = h("div", {class: "attachments"}, this.#list, this.#message, input);
    /**
     * @param {Event} event
     * @param {DataTransfer | null} data
     */
    const receive = (event, data) => {
      // Office programs put a picture of the copied text beside it.
      if (!data?.types.includes("Files") || data.getData("text/html") && data.getData("text")) return;
      event.preventDefault();
      if (event.type === "dragover") return;
      if (this.allowed) this.#add(data.files);
      else fill(this.#message, thread.text.get("noUploads"));
    };
    draft.field.onpaste = (event) => receive(event, event.clipboardData);
    draft.field.ondragover = draft.field.ondrop = (event) => receive(event, event.dataTransfer);
    this.reset();
  }

  get allowed() {
    return !!this.thread.data?.viewer?.canUpload;
  }

  /** Shows the draft's images. */
  reset() {
    fill(this.#list, ...this.draft.images.map((image) => this.#row(image)));
    fill(this.#message);
  }

  /** Waits for the uploads, and returns the images for a request. It returns null if an upload fails meanwhile. */
  async references() {
    const uploading = this.#list.children.length > this.draft.images.length;
    return await this.#uploads || !uploading ? this.draft.images.map(({id, alt}) => ({id, alt})) : null;
  }

  /** @param {Attachment} image */
  #row(image) {
    const {thread, draft} = this, {text} = thread;
    const alt = h("input", {"aria-label": text.get("alt"), placeholder: text.get("altHint"), maxlength: 1000,
      dir: "auto", value: image.alt, input: () => {
        image.alt = alt.value;
        draft.changed();
      }});
    alt.onkeydown = (event) => event.key !== "Enter" || event.isComposing;
    const row = h("li", {}, thumbnail(thread, image, ""), alt, button("ghost", () => {
      draft.images = draft.images.filter((other) => other !== image);
      draft.changed();
      row.remove();
      draft.field.focus();
    }, icon("trash"), h("span", {class: "sr"}, text.get("removeImage"))));
    return row;
  }

  /** @param {Iterable<File>} files */
  #add(files) {
    const {text} = this.thread;
    fill(this.#message);
    if (this.#list.children.length === this.draft.images.length) this.#uploads = Promise.resolve(true);
    for (const file of files) {
      if (this.#list.children.length >= maxImages) return fill(this.#message, text.get("tooManyImages"));
      const placeholder = this.#list.appendChild(h("li", {}, h("span", {role: "status"}, text.get("uploading"))));
      this.draft.field.required = false;
      this.#uploads = this.#uploads.then(async (ok) => await this.#upload(file, placeholder) && ok);
    }
  }

  /**
   * @param {File} file
   * @param {Element} placeholder
   */
  async #upload(file, placeholder) {
    const {api, text} = this.thread;
    try {
      const image = await uploadImage(file, (body) => api.upload(body));
      if (!placeholder.parentNode) return true; // the draft was discarded
      this.draft.images.push(image);
      this.draft.changed();
      placeholder.replaceWith(this.#row(image));
      if (image.animated) fill(this.#message, text.get("animated"));
      return true;
    } catch (error) {
      placeholder.remove();
      fill(this.#message, h("bdi", {}, file.name), `: ${explain(error, text)}`);
      return false;
    }
  }
}
