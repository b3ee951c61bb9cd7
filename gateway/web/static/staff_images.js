// @ts-check
// Shows a blurred image in place when a moderator asks for it. Without this script, the links open a page of their own.
// Nothing is remembered, so every page starts with its images hidden.
(() => {
  "use strict";

  /**
   * @param {Element} item the list item of a stored image
   * @param {string} mode "color", "grayscale", or "" to hide the image
   */
  function show(item, mode) {
    const image = item.querySelector("img");
    if (!image) return;
    const failed = /** @type {HTMLElement} */ (item.querySelector("[role=alert]"));
    const hide = /** @type {HTMLElement} */ (item.querySelector("button"));
    item.classList.toggle("shown", mode !== "");
    item.classList.toggle("grayscale", mode === "grayscale");
    if (!mode && document.activeElement === hide) /** @type {HTMLElement} */ (item.querySelector(".controls a")).focus();
    failed.hidden = true;
    hide.hidden = !mode;
    image.onerror = () => { failed.hidden = false; };
    image.src = image.src.replace(/[a-z]+$/, mode ? "full" : "blurred");
  }

  /** @param {Element} item */
  const modeOf = (item) => item.matches(".grayscale") ? "grayscale" : item.matches(".shown") ? "color" : "";

  document.addEventListener("click", (e) => {
    const control = /** @type {Element} */ (e.target).closest(".staff-images [data-reveal]");
    const item = control?.closest("li");
    if (!control || !item || e.ctrlKey || e.metaKey || e.shiftKey) return;
    e.preventDefault();
    show(item, control.matches(".frame") && modeOf(item) ? "" : control.getAttribute("data-reveal") ?? "");
  });

  // The keys act on the content under review, and not on its earlier versions or on other copies.
  document.addEventListener("keydown", (e) => {
    const mode = e.key === "i" ? "color" : e.key === "g" ? "grayscale" : "";
    const typing = /** @type {Element} */ (e.target).matches("textarea, select, input:not([type=checkbox])");
    if (!mode || typing || e.ctrlKey || e.metaKey || e.altKey || e.repeat || document.querySelector("dialog[open]")) return;
    const items = [...document.querySelector(".queue .main .staff-images")?.querySelectorAll("li:has(img)") ?? []];
    const next = items.every((item) => modeOf(item) === mode) ? "" : mode;
    for (const item of items) show(item, next);
  });

  // The back button may restore the page as it was left.
  addEventListener("pagehide", () => {
    for (const item of document.querySelectorAll(".staff-images .shown")) show(item, "");
  });
})();
