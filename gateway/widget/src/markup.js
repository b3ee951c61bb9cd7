// Builds the nodes for a comment's HTML. The server escapes user text and emits a small, regular subset of HTML.
// Reading it with an allowlist is a second line of defense for the host page, and avoids every Trusted Types sink.

const tags = /^(a|blockquote|br|code|del|em|h[3-6]|hr|li|ol|p|pre|small|strong|table|tbody|td|th|thead|tr|ul)$/;
const attributes = /^(align|class|dir|start|title)$/;
/** @type {Record<string, string>} */
const entities = {amp: "&", lt: "<", gt: ">", quot: '"'};

/** @param {string} text */
const decode = (text) => text.replace(/&(?:#(\d{1,5})|(amp|lt|gt|quot));/g,
  (_, code, name) => name ? entities[name] : String.fromCodePoint(Number(code)));

/** @param {string} html */
export function parseMarkup(html) {
  const fragment = document.createDocumentFragment();
  /** @type {ParentNode} */
  let parent = fragment;
  for (const [, closing, tag, rest, text] of html.matchAll(/<(\/?)(\w+)([^<>]*)>|([^<]+)/g)) {
    if (text) {
      parent.append(decode(text));
    } else if (tags.test(tag) && closing) {
      parent = parent.parentNode ?? fragment;
    } else if (tags.test(tag)) {
      const element = parent.appendChild(createElement(tag, rest));
      if (tag !== "br" && tag !== "hr") parent = element;
    }
  }
  return fragment;
}

/**
 * @param {string} tag
 * @param {string} source the attributes of the start tag
 */
function createElement(tag, source) {
  const element = document.createElement(tag);
  for (const [, name, value] of source.matchAll(/(\w+)="([^"]*)"/g)) {
    if (attributes.test(name) || (name === "href" && /^https?:\/\//i.test(value))) {
      element.setAttribute(name, decode(value));
    }
  }
  if (tag === "a") element.setAttribute("rel", "nofollow ugc noopener");
  if (tag === "pre" || tag === "table") element.tabIndex = 0; // it can scroll
  return element;
}
