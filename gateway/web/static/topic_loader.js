// @ts-check
// Loads and refreshes the comments of a topic. A request lists the comments and gaps that the page has. The server
// answers with the whole tree, and leaves out the content of the comments that are listed as kept.
import {causeOf} from "./messages.js";
import {parse, patchChildren} from "./patch.js";
import {all, byDistance, commentOf, distance, idOf, keepingPlace} from "./topic_viewport.js";

/** The topic's element. It is null on other pages, which call none of these functions. */
export const topic = /** @type {HTMLElement} */ (document.querySelector("#thread[data-view]"));

/** Rows beyond the nearest ones turn back into gaps, so that a request's URL stays below the 8 KB of common proxies. */
const maxRows = 900;
/** How many outdated comments one request refreshes. The others follow when the reader comes near. */
const maxRefreshed = 150;

/**
 * The comments that were loaded before the topic last changed.
 * @type {WeakSet<Element>}
 */
let outdated = new WeakSet();
/** @type {Promise<unknown>} */
let requests = Promise.resolve();

/** @typedef {{shown: string, kept: string, gaps: string}} Rows */
/** @typedef {{status: number, error?: string}} Outcome */

/**
 * @typedef {object} Update
 * @property {string} [comment] the ID of a comment to add
 * @property {"around" | "forward" | "backward"} [view] which of its neighbors to add
 * @property {Rows} [rows] replaces the rows of the page
 * @property {Element | null} [hold] see keepingPlace
 * @property {Record<string, string>} [headers]
 */

/** Waits for the requests that have started. */
export const settled = () => requests;

export function markOutdated() {
  outdated = new WeakSet(all(".thread article"));
}

/** @param {Element} article */
const needsRefresh = (article) => outdated.has(article) || article.hasAttribute("data-same");

/**
 * Describes the rows nearest to the window, in the short IDs of domain.TreeView.
 * @param {number} limit
 * @param {(article: Element) => boolean} wantsContent
 * @returns {Rows}
 */
export function describeRows(limit, wantsContent) {
  const rows = byDistance(".thread article, [data-gap]");
  const listed = new Set();
  const list = (/** @type {Element} */ element) => {
    for (let li = element.closest("li"); li; li = li.parentElement?.closest("li") ?? null) listed.add(li);
  };
  all(".thread .composer").forEach(list);
  for (const row of rows) if (listed.size < limit) list(row);

  const described = {shown: "", kept: "", gaps: ""};
  for (const row of rows) {
    const li = row.closest("li");
    const id = (row.dataset.gap ?? idOf(row)).slice(-6);
    if (li && !listed.has(li)) {
      const before = li.previousElementSibling ?? commentOf(li.parentElement);
      if (!before || listed.has(before) || before.matches(".divider")) described.gaps += id;
    } else if (row.dataset.gap) described.gaps += id;
    else if (wantsContent(row)) described.shown += id;
    else described.kept += id;
  }
  return described;
}

/**
 * Updates the topic. Requests run one at a time, because each describes the result of the one before.
 * @param {Update} [options]
 */
export function update(options = {}) {
  const outcome = requests.then(() => load(options));
  requests = outcome.catch(reportError);
  return outcome;
}

/**
 * @param {Update} options
 * @returns {Promise<Outcome>}
 */
async function load({comment = "", view = "around", rows, hold, headers}) {
  const outdatedBefore = outdated;
  /** @type {Element[]} */
  const refreshed = [];
  if (topic.hasAttribute("data-excerpt")) { // a later page or a branch, which lacks the gaps around it
    comment ||= idOf(byDistance(".thread article")[0]);
  } else {
    rows ??= describeRows(maxRows, (a) => needsRefresh(a) && refreshed.length < maxRefreshed && refreshed.push(a) > 0);
  }

  const query = new URLSearchParams({view, comment, reply: idOf(document.getElementById("reply")), ...rows});
  const {response, page} = await request(topic.dataset.view + "&" + query, {headers: {...headers, "HX-Request": "true"}});
  const status = response?.status ?? 0;
  const fresh = page.querySelector("#thread[data-view]");
  if (!fresh) return {status, error: causeOf(response, page)};

  const forms = [...fresh.querySelectorAll("form")];
  const wasOutdated = outdated !== outdatedBefore;
  keepingPlace(() => {
    patchChildren(topic, fresh);
    topic.removeAttribute("data-excerpt");
    forms.filter((form) => topic.contains(form)).forEach(announceForm);
    topic.dispatchEvent(new CustomEvent("htmx:afterSettle", {bubbles: true, detail: {}}));
  }, hold);

  for (const article of refreshed) outdatedBefore.delete(article);
  if (wasOutdated) markOutdated(); // the topic changed again during the request
  return {status};
}

/**
 * Fetches and parses a page. The response is null if the connection fails or stalls.
 * @param {string} url
 * @param {RequestInit} options
 */
export async function request(url, options) {
  try {
    const response = await fetch(url, {...options, signal: AbortSignal.timeout(20000)});
    return {response, page: parse(await response.text())};
  } catch {
    return {response: null, page: parse("")};
  }
}

/**
 * Lets the other scripts add their toolbar, images and draft to a new form.
 * @param {Element | null} form
 */
export const announceForm = (form) => form?.dispatchEvent(new Event("form:added", {bubbles: true}));

/** Refreshes outdated comments before they come into view. */
export function refreshNearby() {
  if (all(".thread article").some((article) => needsRefresh(article) && distance(article) < 2 * innerHeight)) update();
}

export function startLoader() {
  /** @type {{headers: Record<string, string>, finish: (status: number) => void} | null} */
  let change = null;

  document.body.addEventListener("live:" + topic.dataset.topic, async (e) => {
    const waiting = change;
    change = /** @type {CustomEvent} */ (e).detail;
    if (waiting) return; // one request covers all changes that arrive during another

    await requests;
    const latest = change;
    change = null;
    markOutdated();
    const {status} = await update({headers: latest?.headers});
    latest?.finish(status);
  });
}
