// @ts-check
// Keeps topics current, and sends likes and follows without a page load. The server joins this module with those that it
// imports.
import {causeOf} from "./messages.js";
import {parse} from "./patch.js";
import {openForm, startForms} from "./topic_forms.js";
import {startHistory} from "./topic_history.js";
import {startLinks} from "./topic_links.js";
import {startLoader, topic} from "./topic_loader.js";
import {startProgress} from "./topic_progress.js";

if (topic) {
  startLoader();
  startLinks();
  startForms();
  startHistory(openForm).then(startProgress);
}

/**
 * Flips a like or follow button, and the count in it.
 * @param {HTMLButtonElement} button
 */
function toggle(button) {
  const on = button.ariaPressed !== "true", count = button.querySelector("b");
  button.ariaPressed = String(on);
  button.value = on ? "0" : "1";
  if (count) count.textContent = String(Number(count.textContent) + (on ? 1 : -1) || "");
}

document.addEventListener("submit", async (e) => {
  const button = e.submitter;
  if (!(button instanceof HTMLButtonElement) || !button.form || !button.matches("[form=act][aria-pressed]")) return;
  e.preventDefault();
  if (button.hasAttribute("data-sending")) return;
  const body = new FormData(button.form, button);
  toggle(button);
  button.toggleAttribute("data-sending", true);
  const response = await fetch(button.formAction, {method: "POST", body, headers: {"HX-Request": "true"}})
    .catch(() => null);
  button.removeAttribute("data-sending");
  if (response?.ok) return;
  toggle(button);
  showError(button, causeOf(response, parse(await response?.text() ?? "")));
});

document.addEventListener("click", async (e) => {
  const link = /** @type {Element} */ (e.target).closest(".menu a[data-icon=link]");
  if (!(link instanceof HTMLAnchorElement) || !navigator.clipboard) return; // without HTTPS, it is an ordinary link
  e.preventDefault();
  const copied = await navigator.clipboard.writeText(link.href).then(() => true, () => false);
  if (!copied) return location.assign(link.href);
  const message = Object.assign(document.createElement("small"), {role: "status", textContent: "Link copied"});
  link.closest(".menu")?.before(message);
  link.closest(".menu")?.querySelector("summary")?.focus();
  setTimeout(() => message.remove(), 2000);
});

/**
 * Shows an error next to a button, because the top of the page may be far away.
 * @param {HTMLButtonElement} button
 * @param {string} text
 */
function showError(button, text) {
  document.getElementById("action-error")?.remove();
  const message = Object.assign(document.createElement("p"), {id: "action-error", role: "alert", textContent: text});
  message.classList.add("reason", "bad");
  (button.closest(".actions-bar") ?? button).after(message);
  button.addEventListener("click", () => message.remove(), {once: true});
}
