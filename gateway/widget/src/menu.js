import {h, icon} from "./dom.js";

/**
 * Builds a drop-down of buttons and links. It closes on a choice, on Escape, and on a click or focus elsewhere.
 * @param {string} label
 * @param {import("./dom.js").Child[]} items
 */
export function menu(label, items) {
  const summary = h("summary", {class: "ghost", "aria-label": label}, icon("more"));
  const list = h("div", {}, ...items);
  const details = h("details", {class: "menu"}, summary, list);
  const close = () => {
    details.open = false;
    summary.focus();
  };
  /** @param {Event} event */
  const closeIfOutside = (event) => {
    if (!event.composedPath().includes(details)) details.open = false;
  };
  list.addEventListener("click", close, {capture: true}); // first, so that the choice can move the focus
  details.addEventListener("keydown", (event) => event.key === "Escape" && close());
  details.addEventListener("toggle", () => {
    for (const type of ["pointerdown", "keyup"]) {
      if (details.open) document.addEventListener(type, closeIfOutside);
      else document.removeEventListener(type, closeIfOutside);
    }
  });
  return details;
}
