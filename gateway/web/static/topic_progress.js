// @ts-check
// Reports the comments that were on screen as read, and runs the bar with the position and Next unread.
import {precedes} from "./patch.js";
import {linkTo} from "./topic_history.js";
import {clickedLink, isTyping, jumpTo} from "./topic_links.js";
import {topic, update} from "./topic_loader.js";
import {all, byDistance, commentOf, distance, idOf, isCollapsed, topOf} from "./topic_viewport.js";

/** A comment is read once it is on screen in two looks in a row, so that scrolling past does not count. */
const lookInterval = 400;
const reportInterval = 2000;
const maxReported = 500;
const barHeight = 44;
/** A shorter topic has the bar only for unread comments. */
const longTopic = 10;

const nextLink = /** @type {HTMLAnchorElement | null} */ (document.getElementById("next-unread"));
/** @type {Set<string>} */
const seen = new Set();
/** @type {Set<string>} */
const unreported = new Set();
/** @type {Element[]} */
let lastLook = [];
let nextReport = 0;

/**
 * Reports whether most of a comment is on screen, or the comment fills half of the window.
 * @param {Element} article
 */
function isReadable(article) {
  const {top, bottom, height} = article.getBoundingClientRect();
  const visible = Math.min(bottom, innerHeight - barHeight) - Math.max(top, 0);
  return !document.hidden && !isCollapsed(article) && visible > Math.min(0.7 * height, innerHeight / 2);
}

/** @param {Element} element a comment, or a part of it */
function markSeen(element) {
  commentOf(element)?.removeAttribute("data-unseen");
  seen.add(idOf(element));
  unreported.add(idOf(element));
}

function look() {
  const readable = all("li[data-unseen] > article").filter(isReadable);
  readable.filter((article) => lastLook.includes(article)).forEach(markSeen);
  if (lastLook.length) showProgress();
  lastLook = readable;
  if (Date.now() >= nextReport) report();
}

/** Counts the comments on screen without a second look, because the reader is leaving or acting on them. */
function reportNow() {
  lastLook.forEach(markSeen);
  report();
}

/** Sends the comments that were seen. After a failure, the next report includes them again. */
async function report() {
  const form = document.forms.namedItem("act");
  if (!form || !unreported.size && (document.hidden || !topic.hasAttribute("data-unopened"))) return;

  const ids = [...unreported].slice(0, maxReported);
  const body = new URLSearchParams({csrf_token: form.csrf_token.value, comments: ids.join(" ")});
  const options = {method: "POST", body, keepalive: true, headers: {"HX-Request": "true"}};
  nextReport = Date.now() + 10 * reportInterval; // in case the request stalls
  const response = await fetch("/posts/" + topic.dataset.topic + "/read", options).catch(() => null);
  nextReport = Date.now() + (ids.length || !response?.ok ? reportInterval : 0);
  if (!response || response.status === 429 || response.status >= 500) return;

  for (const id of ids) unreported.delete(id);
  topic.removeAttribute("data-unopened");
  if (response.ok) document.body.dispatchEvent(new CustomEvent("live:tally")); // their notifications are read too
}

/** @param {HTMLElement[]} rows comments, and gaps that stand for several */
const countOf = (rows) => rows.reduce((sum, row) => sum + Number(row.dataset.count ?? 1), 0);

function showProgress() {
  const [bar, position] = all("#topic-bar, #position");
  const rows = all(".thread li:not([data-withheld]) > article:not(:has(> .gone)), .more > a");
  const last = rows.filter((row) => !row.dataset.gap && !isCollapsed(row) && topOf(row) < innerHeight - barHeight).at(-1);
  const total = countOf(all(".comments-head"));
  const reached = Math.min(total, last ? countOf(rows.slice(0, rows.indexOf(last) + 1)) : 1);
  position.textContent = `${reached} of ${total}`;

  const unread = all("#thread [data-unseen]");
  if (total >= longTopic || unread.some((row) => distance(row))) bar.hidden = false;
  bar.children[0].textContent = topic.querySelector("h1")?.textContent ?? "";
  if (!nextLink) return;
  nextLink.hidden = !unread.length;
  nextLink.children[0].textContent = String(countOf(unread));
}

/** Goes to the first unread comment from the top of the window on, and starts over at the end of the topic. */
async function nextUnread() {
  const here = commentOf(byDistance(".thread article")[0]);
  const unread = all("#thread [data-unseen]");
  const next = unread.find((row) => here && !precedes(row, here)) ?? unread[0];
  if (!next || !nextLink || nextLink.ariaBusy) return;

  const id = next.dataset.unseen || idOf(next);
  nextLink.href = linkTo(id);
  const comment = await jumpTo(id, nextLink);
  if (comment) markSeen(comment);
  showProgress();
}

export function startProgress() {
  topic.addEventListener("htmx:afterSettle", () => {
    for (const comment of all("li[data-unseen]")) comment.toggleAttribute("data-unseen", !seen.has(idOf(comment)));
    queueMicrotask(showProgress); // once the page is back in its place
  });
  let timer = 0;
  addEventListener("scroll", () => {
    timer ||= setTimeout(() => {
      timer = 0;
      showProgress();
    }, 100);
  });
  showProgress();
  if (!nextLink) return;

  setInterval(look, lookInterval);
  document.addEventListener("visibilitychange", report);
  addEventListener("focus", () => nextLink.hidden || update()); // another device may have read some
  addEventListener("pagehide", reportNow);
  look();

  nextLink.ariaKeyShortcuts = "n";
  nextLink.querySelector("kbd")?.append("n");
  document.addEventListener("click", (e) => {
    const link = clickedLink(e);
    if (link === nextLink) {
      e.preventDefault();
      nextUnread();
    } else if (link) reportNow(); // before the next page counts the unread comments
  });
  document.addEventListener("keydown", (e) => {
    if (e.key !== "n" || e.repeat || e.ctrlKey || e.metaKey || e.altKey || isTyping(e)) return;
    e.preventDefault();
    nextUnread();
  });
}
