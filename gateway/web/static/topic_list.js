// @ts-check
// Keeps the topic list current.
import {parse, patchChildren} from "./patch.js";

const feed = document.querySelector("#feed");
feed?.addEventListener("htmx:beforeSwap", (e) => {
  const {detail} = /** @type {CustomEvent} */ (e);
  detail.shouldSwap = false;
  const fresh = parse(detail.serverResponse).getElementById(feed.id);
  if (detail.xhr.status !== 200 || !fresh) return;
  patchChildren(feed, fresh);
  feed.dispatchEvent(new CustomEvent("htmx:afterSettle", {bubbles: true, detail: {}}));
});

// Back shows a stored copy of the list, whose unread counts are out of date.
addEventListener("pageshow", (e) => {
  if (e.persisted) document.body.dispatchEvent(new CustomEvent("live:feed"));
});
