// Builds the nodes for a comment's HTML. The server escapes user text and emits a small, regular subset of HTML.
// Reading it with an allowlist is a second line of defense for the host page, and avoids every Trusted Types sink.

import {button} from "./dom.js";

const tags = /^(a|blockquote|br|code|del|em|h[3-6]|hr|input|li|ol|p|pre|small|span|strong|t(able|body|d|h|head|r)|ul)$/;
const attributes = /^(align|aria-label|class|dir|start|title)$/;
/** @type {Record<string, string>} */
const entities = {amp: "&", lt: "<", gt: ">", quot: '"'};

/** @param {string} text */
const decode = (text) => text.replace(/&(?:#(\d{1,5})|(amp|lt|gt|quot));/g,
  (_, code, name) => name ? entities[name] : String.fromCodePoint(Number(code)));

/**
 * @param {string} html
 * @param {import("./strings.js").Strings} text
 */
export function parseMarkup(html, text) {
  const fragment = document.createDocumentFragment();
  /** @type {ParentNode} */
  let parent = fragment;
  for (const [, closing, tag, rest, content] of html.matchAll(/<(\/?)(\w+)([^<>]*)>|([^<]+)/g)) {
    if (content) {
      parent.append(decode(content));
    } else if (tags.test(tag) && closing) {
      parent = parent.parentNode ?? fragment;
    } else if (tags.test(tag)) {
      const element = parent.appendChild(createElement(tag, rest));
      if (!/^(br|hr|input)$/.test(tag)) parent = element;
    }
  }
  for (const code of navigator.clipboard ? fragment.querySelectorAll("pre > code") : []) {
    const copy = button("ghost", async () => {
      await navigator.clipboard.writeText(code.textContent?.trimEnd() ?? "");
      copy.textContent = text.get("codeCopied");
      setTimeout(() => copy.textContent = text.get("copyCode"), 2000);
    }, text.get("copyCode"));
    code.after(copy);
  }
  return fragment;
}

/**
 * @param {string} tag
 * @param {string} source the attributes of the start tag
 */
function createElement(tag, source) {
  const element = document.createElement(tag);
  for (const [, name, value] of source.matchAll(/([\w-]+)="([^"]*)"/g)) {
    if (attributes.test(name) || (name === "href" && /^https?:\/\//i.test(value))) {
      element.setAttribute(name, decode(value));
    }
  }
  if (tag === "a") element.setAttribute("rel", "nofollow ugc noopener");
  if (source.includes(' tabindex="0"')) element.tabIndex = 0; // it can scroll, or is a spoiler
  if (tag === "input") {
    Object.assign(element, {type: "checkbox", disabled: true, checked: source.includes("disabled checked")});
  }
  return element;
}
