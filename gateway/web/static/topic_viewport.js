// @ts-check
// Finds out which comments the reader is looking at, and keeps them there while the page changes.

/** @param {string} selector */
export const all = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/** @param {Element | null | undefined} element */
export const commentOf = (element) => /** @type {HTMLElement | null} */ (element?.closest("li[id^=c-]"));

/** @param {Element | null | undefined} element */
export const idOf = (element) => commentOf(element)?.id.slice("c-".length) ?? "";

/** @param {string} id */
export const commentByID = (id) => document.getElementById("c-" + id);

/** @param {Element} element */
export const topOf = (element) => element.getBoundingClientRect().top;

/** @param {Element} element */
export const isCollapsed = (element) => Boolean(element.closest(".branch:not([open])"));

/**
 * Returns how far an element is from the window, in pixels.
 * @param {Element} element
 */
export function distance(element) {
  if (isCollapsed(element)) return Number.MAX_VALUE;
  const {top, bottom} = element.getBoundingClientRect();
  return Math.max(0, 1 - bottom, top - innerHeight + 1);
}

/**
 * Returns the elements that match a selector: those on screen from top to bottom, and then the nearest others.
 * @param {string} selector
 */
export function byDistance(selector) {
  const measured = all(selector).map((element) => ({element, away: distance(element)}));
  return measured.sort((a, b) => a.away - b.away).map(({element}) => element);
}

/** @param {HTMLElement | null} comment */
export function focusComment(comment) {
  comment?.setAttribute("tabindex", "-1");
  comment?.focus({preventScroll: true});
}

/**
 * Changes the page, and scrolls so that the content on screen stays where it was.
 * @param {() => void} change
 * @param {Element | null} [preferred] the element to hold still, if the change pushes the content on screen apart
 */
export function keepingPlace(change, preferred) {
  const focused = document.activeElement;
  // A form that has sent a change is about to close, so its comment keeps its place instead.
  const active = focused?.closest(".composer:not([data-change]:has([aria-busy])), article, li[id^=c-]");
  const candidates = [
    preferred ?? [],
    active && !distance(active.querySelector("article") ?? active) ? active : [],
    byDistance("#thread article"),
  ].flat();
  const tops = candidates.map(topOf);
  const atStart = scrollY === 0 && !preferred;

  change();

  const at = candidates.findIndex((element) => element.isConnected);
  const moved = at < 0 || atStart ? 0 : topOf(candidates[at]) - tops[at];
  if (Math.abs(moved) > 0.5) scrollBy(0, moved); // even scrolling by nothing would stop a swipe
  if (!focused?.isConnected) focusComment(commentOf(candidates[at]));
}

/**
 * Highlights a comment and gives it the focus. It expands the branches around it.
 * @param {HTMLElement} comment
 */
export function highlight(comment) {
  while (isCollapsed(comment)) comment.closest(".branch:not([open])")?.toggleAttribute("open");
  document.getElementById("thread")?.toggleAttribute("data-jumped", true);
  for (const other of all(".thread [autofocus]")) other.autofocus = false;
  comment.autofocus = true;
  focusComment(comment);
}
