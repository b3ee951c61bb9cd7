// @ts-check
// Updates a part of the page from the server's markup.

/** @param {string} html */
export const parse = (html) => new DOMParser().parseFromString(html, "text/html");

/** Attributes that record what the reader did or has yet to see. An update never changes them. */
const readerState = new Set(["open", "autofocus", "tabindex", "data-upward"]);

/** @param {Node} node */
const isKept = (node) => node instanceof Element && node.hasAttribute("data-keep");

/**
 * Makes an element look like its new version, but keeps every node that is still there. Focus, selection, open menus
 * and composers therefore survive. Comments never change places, even if the sort order says so.
 * @param {Element} current
 * @param {Element} fresh
 */
function patch(current, fresh) {
  if (isKept(current) || current.isEqualNode(fresh) || current.hasAttribute("data-sending")) return;
  if (fresh.hasAttribute("data-same")) return; // the server has left out the content
  if (fresh.matches("li") && fresh.firstElementChild?.hasAttribute("data-same")) {
    fresh.toggleAttribute("data-withheld", current.hasAttribute("data-withheld"));
  }
  const inThread = !current.closest("#feed");
  for (const {name} of [...current.attributes]) {
    const stays = readerState.has(name) || inThread && name === "data-unread";
    if (!stays && !fresh.hasAttribute(name)) current.removeAttribute(name);
  }
  for (const {name, value} of fresh.attributes) {
    if (!readerState.has(name) && current.getAttribute(name) !== value) current.setAttribute(name, value);
  }
  if (!inThread && current.matches("ol") && !current.contains(document.activeElement)) {
    current.replaceChildren(...fresh.childNodes); // topics do change places
  } else patchChildren(current, fresh);
}

/**
 * @param {Element} current
 * @param {Element} fresh
 */
export function patchChildren(current, fresh) {
  const unmatched = [...current.childNodes];
  /** @type {ChildNode | null} */
  let previous = null;
  for (const node of [...fresh.childNodes]) {
    const at = unmatched.findIndex((old) => isSameElement(old, node));
    const [old] = at < 0 ? [] : unmatched.splice(at, 1);
    if (old instanceof Element) {
      if (previous && !old.id && precedes(old, previous)) previous.after(old);
      patch(old, /** @type {Element} */ (node));
    } else if (previous) afterComposer(previous).after(node);
    else current.prepend(node);
    previous = old ?? node;
  }
  unmatched.forEach(discard);
}

/**
 * Removes a node, except for the open forms in it: a comment may be gone, but the reply to it is not.
 * @param {ChildNode} node
 */
function discard(node) {
  if (isKept(node)) return;
  if (!(node instanceof Element) || !node.querySelector(".composer")) return node.remove();
  node.removeAttribute("data-unseen");
  node.setAttribute("data-gone", "");
  node.querySelectorAll(":scope > :not(summary)").forEach(discard);
}

/** @type {(a: Node, b: Node) => boolean} */
const isSameElement = (a, b) => a instanceof Element && b instanceof Element && a.tagName === b.tagName &&
  a.id === b.id && (a.id !== "" || a.className === b.className);

/** @type {(a: Node, b: Node) => boolean} */
export const precedes = (a, b) => Boolean(b.compareDocumentPosition(a) & Node.DOCUMENT_POSITION_PRECEDING);

/**
 * Returns the composer that follows a node, or else the node, so that nothing separates a comment from its composer.
 * @param {ChildNode} node
 * @returns {ChildNode}
 */
function afterComposer(node) {
  const next = /** @type {Element} */ (node).nextElementSibling;
  return next?.matches("li > .composer") ? afterComposer(next) : node;
}
