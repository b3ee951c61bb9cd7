// @ts-check
// Follows the links to gaps and comments of this topic without a page load, and loads more as the reader scrolls.
import {toastError} from "./messages.js";
import {pushPlace} from "./topic_history.js";
import {isLoading, refreshNearby, topic, update} from "./topic_loader.js";
import {all, commentByID, distance, focusComment, highlight, topOf} from "./topic_viewport.js";

/**
 * Returns the link of a click, unless the reader wants it in another tab.
 * @param {MouseEvent} e
 */
export function clickedLink(e) {
  const modified = e.ctrlKey || e.metaKey || e.shiftKey || e.altKey;
  return modified || e.defaultPrevented ? null : /** @type {Element} */ (e.target).closest("a");
}

/**
 * Loads comments for a link. If the server answers with anything else, the browser follows the link.
 * @param {HTMLAnchorElement} link
 * @param {import("./topic_loader.js").Update} options
 */
async function loadFor(link, options) {
  link.ariaBusy = "true";
  const {status, error} = await update(options);
  link.ariaBusy = null;
  if (error && [200, 414, 431].includes(status)) location.assign(link.href);
  else if (error) toastError(error);
  return !error;
}

/**
 * Scrolls to a comment, and loads it if necessary. It returns null if the request fails or the comment is gone.
 * @param {string} id
 * @param {HTMLAnchorElement} link
 */
export async function jumpTo(id, link) {
  if (!commentByID(id)) await loadFor(link, {comment: id});
  const comment = commentByID(id);
  if (comment) {
    highlight(comment);
    scrollBy(0, topOf(comment) - innerHeight / 4);
  }
  return comment;
}

/** @param {HTMLAnchorElement} gap */
async function expand(gap) {
  const backward = gap.hasAttribute("data-earlier");
  const comment = (backward ? gap.dataset.last : gap.dataset.gap) ?? "";
  const hold = backward && !distance(gap) ? gap.closest("li")?.nextElementSibling : null;
  gap.blur(); // its surroundings keep their place, not the comment that it belongs to
  const loaded = await loadFor(gap, {comment, hold, view: backward ? "backward" : "forward"});
  if (document.activeElement !== document.body) return;
  if (loaded) focusComment(commentByID(comment));
  else gap.focus({preventScroll: true});
}

/**
 * Loads the top-level gap that the reader is about to reach. One on screen stays a link, so the end of the page can be
 * reached.
 * @param {boolean} down
 */
function loadAhead(down) {
  const gap = all(".thread > .more > a, .pager > [data-gap]")
    .find((link) => distance(link) > 0 && distance(link) < 1.5 * innerHeight && topOf(link) > 0 === down);
  const comment = down ? gap?.dataset.gap : gap?.dataset.last;
  if (comment) update({comment, view: down ? "forward" : "backward"});
  else refreshNearby();
}

export function startLinks() {
  document.addEventListener("click", async (e) => {
    const link = clickedLink(e);
    if (!link || link.closest(".menu, .composer, #topic-bar")) return;
    const id = new URLSearchParams(link.search).get("comment");
    const inTopic = link.pathname === location.pathname || link.pathname.startsWith("/posts/") && commentByID(id ?? "");

    if (link.dataset.gap) {
      e.preventDefault();
      if (!link.ariaBusy) expand(link);
    } else if (id && inTopic && link.origin === location.origin) {
      e.preventDefault();
      pushPlace(id);
      jumpTo(id, link);
    }
  });

  let lastY = scrollY;
  let timer = 0;
  addEventListener("scroll", () => {
    timer ||= setTimeout(() => {
      if (!isLoading()) loadAhead(scrollY > lastY);
      lastY = scrollY;
      timer = 0;
    }, 200);
  });
  topic.addEventListener("toggle", () => isLoading() || refreshNearby(), true);
}
