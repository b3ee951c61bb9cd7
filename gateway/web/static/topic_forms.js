// @ts-check
// Sends replies, and edits and deletes comments, in place. It uses the pages and forms that work without scripts.
import {causeOf, toast, toastError} from "./messages.js";
import {linkTo} from "./topic_history.js";
import {clickedLink} from "./topic_links.js";
import {announceForm, markOutdated, request, topic, update} from "./topic_loader.js";
import {all, commentByID, commentOf, distance, focusComment, highlight, idOf, keepingPlace} from "./topic_viewport.js";

const parentIsGone = "The comment you are replying to no longer exists.";

/**
 * Opens a form under a comment.
 * @param {string} id
 * @param {string} icon of the link that leads to the form: reply, edit or trash
 */
export async function openForm(id, icon) {
  const comment = commentByID(id);
  const link = comment?.querySelector(":scope > article a[data-icon=" + icon + "]");
  if (!link && icon === "reply") return moveDraft(id);
  if (!comment || !(link instanceof HTMLAnchorElement) || link.ariaBusy) return;
  if (icon === "reply") return link.click();

  let section = comment.querySelector(":scope > [data-change=" + icon + "]");
  if (!section) {
    link.ariaBusy = "true";
    const {response, page} = await request(link.href, {headers: {"HX-Request": "true"}});
    link.ariaBusy = null;
    section = response?.ok ? page.querySelector("main > section") : null;
    if (!section) return toastError(causeOf(response, page));
    adopt(section, id, icon);
    comment.firstElementChild?.after(section);
    announceForm(section.querySelector("form"));
  }

  /** @type {HTMLElement | null} */
  const first = section.querySelector("select, textarea, .buttons a");
  if (first instanceof HTMLTextAreaElement) first.selectionStart = first.value.length;
  first?.focus({preventScroll: true});
  section.scrollIntoView({block: "nearest"});
}

/**
 * Moves the draft of a reply to the form for new comments, because its parent takes no more replies.
 * @param {string} id of the parent
 */
function moveDraft(id) {
  const event = new CustomEvent("draft:move", {detail: id, bubbles: true, cancelable: true});
  document.querySelector("#reply textarea")?.dispatchEvent(event);
  if (!event.defaultPrevented) return;

  const message = Object.assign(document.createElement("p"), {className: "notice"});
  const link = Object.assign(document.createElement("a"), {href: "#reply", textContent: "Show your draft"});
  message.append(parentIsGone, " ", link);
  toast(message);
}

/** Warns the writer of a reply while its parent is removed, so that they need not send the reply to find out. */
function warnOfMissingParents() {
  for (const section of all(".thread .composer:not([data-change])")) {
    const isOrphaned = !commentOf(section)?.querySelector(":scope > article:not(:has(> .gone))");
    if (isOrphaned === section.hasAttribute("data-orphaned")) continue;

    section.toggleAttribute("data-orphaned", isOrphaned);
    section.querySelector(".faults")?.remove();
    if (isOrphaned) section.querySelector("form")?.prepend(errorMessage(parentIsGone));
  }
}

/** @param {string} textContent */
function errorMessage(textContent) {
  return Object.assign(document.createElement("p"), {className: "faults", role: "alert", textContent});
}

/**
 * Turns the content of a form's own page into a part of this one.
 * @param {Element} section
 * @param {string} id
 * @param {string} icon
 */
function adopt(section, id, icon) {
  const title = section.querySelector("h1");
  title?.replaceWith(Object.assign(document.createElement("h2"), {textContent: title.textContent}));
  section.querySelector("blockquote")?.remove();
  section.querySelector(".buttons a")?.classList.add("ghost");
  section.className = "composer";
  section.setAttribute("data-change", icon);
  section.toggleAttribute("data-keep");
  for (const name of ["id", "for", "aria-describedby"]) {
    for (const element of section.querySelectorAll("[" + name + "]")) {
      element.setAttribute(name, [element.getAttribute(name), icon, id].join("-"));
    }
  }
}

/**
 * Shows why a form was not accepted. Its text stays as it is.
 * @param {HTMLFormElement} form
 * @param {Response | null} response
 * @param {Document} page
 */
function showRefusal(form, response, page) {
  const faults = page.getElementById("faults");
  const fields = [...faults?.querySelectorAll("li") ?? []].map((item) => item.textContent).join(" ");
  form.prepend(errorMessage(fields || faults?.textContent || causeOf(response, page)));
  form.scrollIntoView({block: "nearest"});

  // Without an answer from the server the key stays, so that sending again cannot post twice.
  const key = faults?.closest("form")?.idempotency_key?.value;
  if (key) form.idempotency_key.value = key;
}

/**
 * Closes a form that was accepted, and shows the result.
 * @param {Element} section
 * @param {URL} target where the form leads without scripts
 * @param {Document} page the page there
 */
async function showResult(section, target, page) {
  const id = target.searchParams.get("comment") ?? "";
  const parent = commentOf(section);
  const hold = distance(section) ? null : parent;
  const hadFocus = () => section.contains(document.activeElement) || document.activeElement === document.body;
  markOutdated();
  await update({comment: id, view: "forward", hold});

  const refocus = hadFocus();
  const blank = !parent && page.getElementById("reply");
  keepingPlace(() => {
    if (blank) {
      section.replaceWith(blank);
      announceForm(blank.querySelector("form"));
    } else section.remove();
  }, hold);
  if (!document.getElementById("reply") || parent && !parent.querySelector(":scope > article")) await update();

  const comment = commentByID(id);
  const notice = page.querySelector("#notice > *");
  if (comment && !distance(comment)) {
    if (refocus) highlight(comment);
  } else if (id) {
    if (refocus) focusComment(parent);
    notice?.append(" ", Object.assign(document.createElement("a"), {href: target.href, textContent: "Show it"}));
  }
  if (notice) toast(notice);
  if (id) history.replaceState(history.state, "", linkTo(id)); // the old URL may open the form again
}

/**
 * @param {string} url
 * @param {FormData} data
 */
function post(url, data) {
  return request(url, {method: "POST", body: new URLSearchParams([...data].map(([name, value]) => [name, String(value)]))});
}

/**
 * Sends a moderator's decision about a comment, or its undo.
 * @param {SubmitEvent} e
 */
async function decide(e) {
  const button = /** @type {HTMLButtonElement | null} */ (e.submitter);
  if (!button?.form || !button.matches(".thread .verdict > button, .floating button")) return;
  e.preventDefault();
  if (button.ariaBusy) return;

  button.ariaBusy = "true";
  const {response, page} = await post(button.getAttribute("formaction") ?? button.form.action, new FormData(button.form, button));
  button.ariaBusy = null;
  if (response?.redirected && !page.getElementById("thread")) return location.assign(response.url);

  const notice = response?.redirected && page.querySelector("#notice > *");
  if (notice) toast(notice);
  else if (!response?.redirected) toastError(page.getElementById("faults")?.textContent || causeOf(response, page));
  markOutdated();
  update();
}

/** @param {SubmitEvent} e */
async function send(e) {
  const form = /** @type {HTMLFormElement} */ (e.target);
  const section = form.closest("#thread .composer");
  const button = form.querySelector(".buttons button");
  const isSending = !e.submitter || e.submitter === button || e.submitter.matches(".anyway");
  if (!section || !button || e.defaultPrevented || !isSending) return;
  e.preventDefault();
  if (button.ariaBusy) return;

  button.ariaBusy = "true";
  form.querySelector(".faults")?.remove();
  const fields = [...form.querySelectorAll("textarea")];
  for (const field of fields) field.readOnly = true; // what is typed now would be lost
  const data = new FormData(form);
  data.delete("check_draft"); // still there if the first rule was marked after this page loaded
  const {response, page} = await post(form.action, data);
  const target = new URL(response?.url ?? form.action);

  if (response?.redirected && target.pathname !== "/login") {
    form.dispatchEvent(new Event("form:sent", {bubbles: true}));
    return showResult(section, target, page);
  }
  button.ariaBusy = null;
  for (const field of fields) field.readOnly = false;
  if (response?.redirected || response?.status === 401) form.submit(); // the sign-in page preserves the form
  else showRefusal(form, response, page);
}

export function startForms() {
  addEventListener("submit", send);
  addEventListener("submit", decide);
  topic.addEventListener("htmx:afterSettle", warnOfMissingParents);
  topic.addEventListener("click", (e) => {
    const link = clickedLink(e);
    const comment = commentOf(link);
    if (!link || !comment) return;

    if (link.matches(".menu :is([data-icon=edit], [data-icon=trash])")) {
      openForm(idOf(comment), link.dataset.icon ?? "");
    } else if (link.matches(".composer .buttons a:not([data-cancel])")) {
      link.closest(".composer")?.remove();
      focusComment(comment);
      if (!document.getElementById("reply")) update();
    } else return;
    e.preventDefault();
  });
}
