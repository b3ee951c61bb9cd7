// The forms that open below a comment.
import {Composer} from "./composer.js";
import {h} from "./dom.js";
import {draftNotes} from "./draft_notes.js";
import {Editor} from "./editor.js";
import {Draft, Form} from "./form.js";
import {statusOf} from "./http.js";
import {ImagePicker} from "./images.js";

/** @typedef {(view: import("./comment.js").CommentView, comment: CommentData) => Form} FormBuilder */

/** @type {FormBuilder} */
export const replyForm = (view, comment) => new Composer(view.thread, {comment, close: () => view.closeForm()});

/** @type {FormBuilder} */
export function editForm(view, comment) {
  const {thread} = view;
  const draft = new Draft(thread, `edit ${comment.id}`,
    {label: thread.text.get("edit"), initial: comment.text, images: comment.images});
  const picker = new ImagePicker(thread, draft);
  const notes = draftNotes(thread, draft, () => ({edit: comment.id}));
  const form = draftForm(view, draft, {submit: "save"}, async () => {
    const images = await picker.references();
    if (!images || !await notes.maySend()) return false;
    // Moderation also changes the version. Only a different text is a conflict.
    if (view.comment?.text === comment.text) comment = view.comment;
    try {
      await thread.api.edit(comment, {text: draft.field.value, ...(images.length || comment.images) && {images}});
    } catch (error) {
      if (statusOf(error) === 412) comment = (await thread.sync(comment.id))?.comment ?? comment;
      throw error;
    }
  });
  draft.field.after(picker.element);
  if (comment.format === "markdown") picker.element.before(new Editor(thread, draft.field).element);
  form.buttons.prepend(notes.element);
  form.buttons.lastChild?.before(notes.anyway);
  if (picker.allowed) form.buttons.prepend(picker.button);
  form.element.classList.add("edit");
  return form;
}

/** @type {FormBuilder} */
export function reportForm(view, comment) {
  const {text, api, reportReasons} = view.thread;
  const optional = reportReasons.length > 0;
  const draft = new Draft(view.thread, `report ${comment.id}`, {label: text.get("details"), optional});
  const reason = h("select", {"aria-label": text.get("selectReason"), required: true},
    h("option", {value: ""}, text.get("selectReason")), ...reportReasons.map((r) => h("option", {}, r)));
  const intro = [h("p", {}, text.get("reportHint")), optional && reason];
  return draftForm(view, draft, {submit: "report", intro}, async () => {
    await api.openTicket("report", comment, `${reason.value}\n\n${draft.field.value}`.trim());
    view.say(text.get("reported"));
  });
}

/** @type {FormBuilder} */
export function appealForm(view, comment) {
  const {text, api} = view.thread;
  const draft = new Draft(view.thread, `appeal ${comment.id}`, {label: text.get("appealQuestion")});
  return draftForm(view, draft, {submit: "sendAppeal"}, async () => {
    await api.openTicket("appeal", comment, draft.field.value);
    view.update({...view.row, appeal: "open"});
  });
}

/** @type {FormBuilder} */
export function deleteForm(view, comment) {
  const {thread} = view;
  const form = new Form(thread, [h("p", {}, thread.text.get("deleteQuestion"))], async () => {
    await thread.api.delete(comment);
    view.closeForm();
    thread.tree.remove(view);
    thread.layout.announce(thread.text.get("deleted"));
    if (!view.element.isConnected) thread.layout.focusHeading();
    await thread.sync(comment.id).catch(() => {}); // for the count
  }).withButtons(thread.text.get("delete"), () => view.closeForm());
  form.element.classList.add("danger");
  return form;
}

/**
 * Builds a form that discards its draft and closes when it is sent or canceled.
 * @param {import("./comment.js").CommentView} view
 * @param {Draft} draft
 * @param {{submit: string, intro?: import("./dom.js").Child[]}} options `submit` names the button's string
 * @param {() => Promise<false | void>} send returns false if it sent nothing
 */
function draftForm(view, draft, {submit, intro = []}, send) {
  const {thread} = view;
  const close = () => {
    draft.discard();
    view.closeForm();
  };
  return new Form(thread, [...intro, draft.field], async () => {
    if (await send() === false) return;
    await thread.sync(view.id).catch(() => {}); // live updates catch up if this fails
    close();
  }).withButtons(thread.text.get(submit), close);
}
