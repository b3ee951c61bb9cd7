// @ts-check
// Follows the links to gaps and comments of this topic without a page load, and loads more as the reader scrolls.
import {toastError} from "./messages.js";
import {pushPlace} from "./topic_history.js";
import {refreshNearby, settled, topic, update} from "./topic_loader.js";
import {all, commentByID, commentOf, distance, focusComment, highlight, topOf} from "./topic_viewport.js";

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
  if (!commentByID(id) && !await loadFor(link, {comment: id})) return null;
  const comment = commentByID(id);
  if (comment) {
    highlight(comment);
    scrollBy(0, topOf(comment) - innerHeight / 4);
  } else toastError("The linked comment is not available.");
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
 * Loads the top-level gap that the reader is about to reach. The top of the page is always the start of the topic.
 * @param {boolean} down
 */
function loadAhead(down) {
  const forward = down || !distance(all("#thread h1")[0]);
  const gaps = all(".thread > .more > a, .pager > [data-gap]");
  const gap = gaps.find((link) => distance(link) < 1.5 * innerHeight && topOf(link) > 0 === forward);
  const comment = forward ? gap?.dataset.gap : gap?.dataset.last;
  const composer = document.activeElement?.closest("#reply");
  const writing = composer && !distance(composer);
  if (comment && !writing) update({comment, view: forward ? "forward" : "backward"});
  else refreshNearby();
}

/** @param {HTMLAnchorElement} link */
async function jumpToEnd(link) {
  const lastRow = () => all(".thread article, [data-gap]").at(-1);
  if (lastRow()?.matches("[data-gap]:not([data-last])") && !await loadFor(link, {})) return; // a fragment names the end
  const comment = lastRow()?.dataset.last;
  if (comment && !await loadFor(link, {comment, view: "backward"})) return;
  focusComment(commentOf(lastRow()));
  scrollTo(0, document.body.scrollHeight);
}

/** @param {KeyboardEvent} e */
export const isTyping = (e) => Boolean(/** @type {Element} */ (e.target).closest("input, textarea, select, dialog"));

export function startLinks() {
  const position = /** @type {HTMLAnchorElement} */ (document.getElementById("position"));
  position.addEventListener("click", (e) => {
    e.preventDefault();
    jumpToEnd(position);
  });
  document.addEventListener("keydown", (e) => {
    if (e.key !== "End" || e.shiftKey || e.repeat || isTyping(e)) return;
    e.preventDefault();
    jumpToEnd(position);
  });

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
    timer ||= setTimeout(async () => {
      await settled();
      loadAhead(scrollY > lastY);
      lastY = scrollY;
      timer = 0;
    }, 200);
  });

  topic.addEventListener("toggle", (e) => {
    const details = /** @type {HTMLDetailsElement} */ (e.target);
    if (details.matches(".menu")) {
      const height = details.lastElementChild?.clientHeight ?? 0;
      details.toggleAttribute("data-upward", topOf(details) > Math.max(height, innerHeight - height - 90));
    }
  }, true);
  topic.addEventListener("click", (e) => {
    if (/** @type {Element} */ (e.target).closest(".branch > summary")) setTimeout(refreshNearby); // once it has toggled
  });
}
