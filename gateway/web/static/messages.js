// @ts-check
// Tells the reader how a request ended, without moving the page.
import {keepingPlace} from "./topic_viewport.js";

let toastTimer = 0;

/**
 * Returns a sentence about a failed request.
 * @param {Response | null} response
 * @param {Document} page
 */
export function causeOf(response, page) {
  if (response?.status === 401) return "Your session has expired. Sign in again.";
  return page.getElementById("detail")?.textContent || "The server cannot be reached. Try again.";
}

/**
 * Shows a message at the top of the window. One that offers an undo stays longer.
 * @param {Element} message
 */
export function toast(message) {
  const area = document.getElementById("notice");
  keepingPlace(() => {
    area?.classList.add("floating");
    area?.replaceChildren(message);
  });
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => message.remove(), message.querySelector("form, a") ? 30000 : 6000);
}

/** @param {string} textContent */
export function toastError(textContent) {
  toast(Object.assign(document.createElement("p"), {className: "notice bad", textContent}));
}
