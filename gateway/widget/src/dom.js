// Helpers that build DOM nodes. Nothing in the widget assigns HTML, so it needs no Trusted Types policy.

/** @typedef {Node | string | false | null | undefined} Child */

/** @param {Child[]} children */
const present = (children) => /** @type {(Node | string)[]} */ (children.filter(Boolean));

/**
 * Creates an element. A function in `attributes` becomes an event listener, and false or undefined is left out.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string | number | boolean | undefined | ((event: any) => unknown)>} attributes
 * @param {Child[]} children
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(name, value);
    else if (value !== false && value !== undefined) element.setAttribute(name, value === true ? "" : String(value));
  }
  element.append(...present(children));
  return element;
}

/**
 * Replaces an element's children.
 * @param {Element} element
 * @param {Child[]} children
 */
export function fill(element, ...children) {
  element.replaceChildren(...present(children));
}

/** @type {WeakMap<Element, string>} */
const rendered = new WeakMap();

/**
 * Replaces an element's children only if `inputs` changed, which preserves focus and selected text.
 * @param {Element} element
 * @param {unknown[]} inputs
 * @param {() => Child[]} build
 */
export function render(element, inputs, build) {
  const key = JSON.stringify(inputs);
  if (rendered.get(element) === key) return;
  rendered.set(element, key);
  fill(element, ...build());
}

/**
 * @param {string} className
 * @param {() => unknown} click
 * @param {Child[]} children
 */
export const button = (className, click, ...children) =>
  h("button", {type: "button", class: className, click}, ...children);

// The forum's icons (gateway/web/icons.go), stroked on a 16 × 16 grid.
const icons = {
  bold: "M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10h4.7a2.5 2.5 0 0 0 0-5z",
  code: "M5.5 4.5 2 8l3.5 3.5m5-7L14 8l-3.5 3.5",
  edit: "m2.5 13.5.7-3.2L11 2.5 13.5 5l-7.8 7.8zM9.5 4 12 6.5",
  flag: "M3.5 14V2.5h9l-2 3.2 2 3.3h-9",
  heart: "M8 13.5C4.5 11.2 2 8.8 2 6a3.1 3.1 0 0 1 6-1.1A3.1 3.1 0 0 1 14 6c0 2.8-2.5 5.2-6 7.5z",
  image: "M2.5 3h11v10h-11zm0 8 3.3-3.3 2.7 2.8 2-2 3 3M10.5 5.5a.3.3 0 1 0 .01 0",
  italic: "M7 3h5M4 13h5m.5-10-3 10",
  link: "M7 9a2.8 2.8 0 0 0 4 0l2-2a2.8 2.8 0 0 0-4-4l-.7.7M9 7a2.8 2.8 0 0 0-4 0L3 9a2.8 2.8 0 0 0 4 4l.7-.7",
  list: "M6 4h7.5M6 8h7.5M6 12h7.5M2.5 4h.3m-.3 4h.3m-.3 4h.3",
  lock: "M3.5 7h9v6.5h-9zm2 0V5a2.5 2.5 0 0 1 5 0v2",
  more: "M3 7.5a.5.5 0 1 0 .01 0M8 7.5a.5.5 0 1 0 .01 0M13 7.5a.5.5 0 1 0 .01 0",
  plus: "M8 3v10M3 8h10",
  quote: "M3 3v10m3.5-8.5h7M6.5 8h7m-7 3.5H11",
  reply: "M6 3.5 2.5 7 6 10.5M2.5 7h7a4 4 0 0 1 4 4v1.5",
  shield: "m8 2 5 1.8v4C13 11 10.8 13 8 14c-2.8-1-5-3-5-6.2v-4z",
  trash: "M2.5 4.5h11M6 4.5v-2h4v2m-6 0 .6 9h6.8l.6-9",
  up: "m4 10 4-4 4 4",
};

/** @param {keyof typeof icons} name */
export function icon(name) {
  const namespace = "http://www.w3.org/2000/svg";
  const svg = document.createElementNS(namespace, "svg");
  svg.setAttribute("viewBox", "0 0 16 16");
  svg.setAttribute("aria-hidden", "true");
  svg.appendChild(document.createElementNS(namespace, "path")).setAttribute("d", icons[name]);
  return svg;
}

/** @param {string | undefined} src */
export const avatar = (src) => src
  ? h("img", {class: "avatar", alt: "", loading: "lazy", referrerpolicy: "no-referrer", src})
  : h("span", {class: "avatar"});

/**
 * Runs `change`, and then scrolls so that what the reader is looking at or typing in stays in place.
 * @param {HTMLElement} root
 * @param {() => void} change
 */
export function keepPlace(root, change) {
  const {host, activeElement} = /** @type {ShadowRoot} */ (root.getRootNode());
  const typing = activeElement?.closest("form") ? [activeElement] : [];
  const anchors = [...typing, ...root.querySelectorAll("header, article, footer")]
    .map((element) => ({element, box: element.getBoundingClientRect()}))
    .filter(({box}) => box.bottom > 0 && box.top < innerHeight);
  change();
  const anchor = anchors.find(({element}) => element.isConnected);
  const moved = anchor ? anchor.element.getBoundingClientRect().top - anchor.box.top : 0;
  if (Math.abs(moved) >= 1) scrollParent(host).scrollBy({top: moved, behavior: "instant"});
}

/** @param {Element} host */
function scrollParent(host) {
  for (let e = host.parentElement; e && e !== document.body; e = e.parentElement) {
    if (e.scrollHeight > e.clientHeight && /auto|scroll/.test(getComputedStyle(e).overflowY)) return e;
  }
  return window;
}
