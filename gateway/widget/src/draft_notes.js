import {button, h, render} from "./dom.js";
import {parseMarkup} from "./markup.js";

/** In milliseconds: the pause in typing before a check, and how long sending waits for one. */
const typingPause = 800, sendTimeout = 5000;

/**
 * @param {DraftNote[]} notes
 * @param {string} action
 */
const has = (notes, action) => notes.some((note) => note.action === action);

/**
 * Shows what the marked rules say about a draft, after a pause in typing and again on sending.
 * @param {import("./thread.js").Thread} thread
 * @param {import("./form.js").Draft} draft
 * @param {() => object} target returns the other fields of the check
 */
export function draftNotes(thread, draft, target) {
  const {text} = thread, {field} = draft;
  const element = h("div", {class: "notes", role: "status", tabindex: -1});
  /** @type {DraftNote[]} */
  let shown = [];
  /** @type {DraftNote[]} from the last check that has succeeded */
  let answer = [];
  let checked = "", timer = 0, skip = false, composing = false;

  const anyway = button("secondary", () => {
    skip = field.form?.checkValidity() ?? false;
    field.form?.requestSubmit();
  }, text.get("sendAnyway"));
  anyway.hidden = true;

  /** Returns the draft's notes. A check that fails has none, and is repeated on sending. */
  const check = async () => {
    const json = {...target(), text: field.value, images: draft.images.map(({id, alt}) => ({id, alt}))};
    const isWanted = thread.data?.checkDrafts && thread.access !== "anonymous" && !draft.isEmpty;
    const state = JSON.stringify([json, isWanted, thread.access, draft.key]);
    if (state === checked) return answer;

    const notes = isWanted ? await thread.api.check(json).catch(() => null) : [];
    if (!notes) return [];
    checked = state;
    answer = notes;
    return notes;
  };

  /** @param {DraftNote[]} notes */
  const show = (notes) => {
    const {form} = field;
    // A page that is scrolled to its end would move if it became shorter.
    if (form && shown.length) form.style.minHeight = `${form.offsetHeight}px`;
    shown = notes;
    anyway.hidden = !notes.length;
    const outcome = has(notes, "hold") ? text.get("holdNote") : text.get("publishNote");
    render(element, notes, () => [
      ...notes.map(({html}) => h("p", {dir: "auto"}, parseMarkup(html, text))),
      !anyway.hidden && h("small", {}, has(notes, "reject") ? text.get("rejectNote") : outcome),
    ]);
  };

  draft.onChange = () => {
    clearTimeout(timer);
    if (draft.isEmpty) return show([]);
    timer = setTimeout(async () => {
      if (composing) return;
      const {key} = draft, notes = await check();
      if (key === draft.key) show(notes);
    }, typingPause);
  };
  field.addEventListener("compositionstart", () => composing = true);
  field.addEventListener("compositionend", () => {
    composing = false;
    draft.onChange?.();
  });

  /** Returns false if the draft would be held or rejected, or has a note that its author has not seen. */
  const maySend = async () => {
    clearTimeout(timer);
    /** @type {Promise<DraftNote[]>} */
    const timeout = new Promise((resolve) => setTimeout(resolve, sendTimeout, []));
    const notes = skip ? [] : await Promise.race([check(), timeout]);
    const isSeen = notes.every((note) => shown.some(({html}) => html === note.html));
    skip = false;
    if (isSeen && !has(notes, "reject") && !has(notes, "hold")) return true;

    show(notes);
    if (isSeen) element.focus(); // tells a screen reader why nothing was sent
    anyway.scrollIntoView({block: "nearest"});
    return false;
  };

  return {element, anyway, maySend};
}
