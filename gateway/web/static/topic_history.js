// @ts-check
// Brings the reader back to the same place after a reload, Back or Forward.
import {describeRows, topic, update} from "./topic_loader.js";
import {all, byDistance, commentByID, commentOf, distance, focusComment, idOf, topOf} from "./topic_viewport.js";

/**
 * @typedef {object} Place
 * @property {number} entry of the browser's history
 * @property {import("./topic_loader.js").Rows} rows
 * @property {[string, number][]} tops the IDs and offsets of the nearest comments, in case some are gone
 * @property {number} y
 * @property {string[]} collapsed
 * @property {[string, string][]} forms the IDs of their comments, and the icons of the links that open them
 * @property {string} focus the ID of a comment
 * @property {string} field the ID of the focused element
 */

/** @typedef {(id: string, icon: string) => Promise<void>} FormOpener */

const maxPlaces = 30;
const maxRestored = 450;
let entry = 0;
let restoring = false;

/** @returns {Place[]} */
function storedPlaces() {
  try {
    return JSON.parse(sessionStorage.places);
  } catch {
    return [];
  }
}

function savePlace() {
  if (restoring) return;
  const focused = commentOf(document.activeElement)?.firstElementChild;
  const landmarks = [focused && !distance(focused) ? focused : [], byDistance(".thread article")].flat();
  /** @type {Place} */
  const place = {
    entry,
    rows: describeRows(maxRestored, () => true),
    tops: landmarks.slice(0, 30).map((article) => [idOf(article), topOf(article)]),
    y: scrollY,
    collapsed: all(".branch:not([open])").map(idOf),
    forms: all(".thread .composer").map((form) => [idOf(form), form.dataset.change ?? "reply"]),
    focus: idOf(document.activeElement),
    field: document.activeElement?.id ?? "",
  };
  const others = storedPlaces().filter((other) => other.entry !== entry);
  try {
    sessionStorage.places = JSON.stringify([place, ...others].slice(0, maxPlaces));
  } catch { /* the storage is full or turned off */ }
}

/** @param {Place} place */
function scrollToPlace({tops, y}) {
  const [id, top] = tops.find(([id]) => commentByID(id)) ?? ["", 0];
  const article = commentByID(id)?.firstElementChild;
  scrollTo(0, article && y ? scrollY + topOf(article) - top : y);
}

/**
 * @param {Place} place
 * @param {FormOpener} openForm
 */
async function restorePage(place, openForm) {
  restoring = true;
  scrollToPlace(place);
  const present = describeRows(Infinity, () => true).shown;
  const incomplete = place.rows.shown.match(/.{6}/g)?.some((id) => !present.includes(id));
  if (incomplete || topic.hasAttribute("data-excerpt")) await update({rows: place.rows});
  if (document.readyState !== "complete") { // until then, the browser may scroll to the URL's fragment
    await new Promise((loaded) => addEventListener("load", loaded));
  }

  for (const id of place.collapsed) commentByID(id)?.querySelector(".branch")?.removeAttribute("open");
  for (const [id, icon] of place.forms) await openForm(id, icon);
  focusComment(commentByID(place.focus));
  document.getElementById(place.field)?.focus({preventScroll: true});
  scrollToPlace(place);
  restoring = false;
}

/** Numbers the current entry of the history, and returns the place that was saved for it. */
function enter() {
  entry = history.state?.entry ?? Math.random();
  history.replaceState({entry}, "");
  return storedPlaces().find((place) => place.entry === entry);
}

/**
 * Returns the link to a comment, in the order that the reader has chosen.
 * @param {string} id
 */
export function linkTo(id) {
  const {pathname, searchParams} = new URL(topic.dataset.view ?? "", location.href);
  const sort = searchParams.get("sort");
  return pathname + (sort === "oldest" ? "?" : "?sort=" + sort + "&") + "comment=" + id + "#c-" + id;
}

/**
 * Adds an entry for a comment to the history.
 * @param {string} id
 */
export function pushPlace(id) {
  history.pushState(null, "", linkTo(id));
  enter();
}

/** @param {FormOpener} openForm */
export async function startHistory(openForm) {
  history.scrollRestoration = "manual";
  addEventListener("pagehide", savePlace);
  document.addEventListener("visibilitychange", savePlace); // a phone may discard the tab without another event
  document.addEventListener("click", (e) => /** @type {Element} */ (e.target).closest("a") && savePlace(), true);
  addEventListener("pageshow", (e) => {
    const place = e.persisted && enter();
    if (place) scrollToPlace(place);
  });
  addEventListener("popstate", async (e) => {
    if (e.state) savePlace(); // otherwise a link to a fragment was clicked, which has saved it
    const place = enter();
    if (!place) return;
    const comment = place.tops[0]?.[0];
    if (comment && !commentByID(comment)) await update({comment});
    focusComment(commentByID(place.focus));
    scrollToPlace(place);
  });

  const place = enter();
  if (place) return restorePage(place, openForm);

  const returned = topic.querySelector(".composer:has(#faults)"); // for example, by the sign-in page
  if (returned) {
    history.replaceState(history.state, "", idOf(returned) ? linkTo(idOf(returned)) : "/posts/" + topic.dataset.topic);
    returned.querySelector("textarea")?.focus({preventScroll: true});
    return returned.scrollIntoView({block: "center"});
  }

  const linked = /^#c-(\w{26})$/.exec(location.hash)?.[1];
  const needsLinked = linked && !location.search.includes(linked) && !commentByID(linked);
  if (!needsLinked && !topic.hasAttribute("data-excerpt")) return;
  const comment = linked ?? idOf(topic.querySelector(".thread article"));
  await update({comment});
  commentByID(comment)?.scrollIntoView();
}
