// @ts-check
// Keyboard and pointer behavior for <details class="menu">, which also opens and closes without this script.
(() => {
  "use strict";

  /** @returns {HTMLDetailsElement | null} */
  const openMenu = () => document.querySelector("details.menu[open]");

  document.addEventListener("click", (e) => {
    const menu = openMenu(), target = /** @type {Element} */ (e.target);
    if (menu && (!menu.contains(target) || target.closest("a"))) menu.open = false;
  });

  document.addEventListener("focusin", (e) => {
    const menu = openMenu();
    if (menu && !menu.contains(/** @type {Node} */ (e.target))) menu.open = false;
  });

  document.addEventListener("keydown", (e) => {
    const menu = openMenu();
    if (!menu) return;
    const items = /** @type {HTMLElement[]} */ ([...menu.querySelectorAll("summary, a, button")]);
    const step = Number(e.key === "ArrowDown") - Number(e.key === "ArrowUp");
    if (e.key === "Escape") {
      menu.open = false;
      items[0].focus();
    } else if (step) {
      e.preventDefault();
      items.at((items.findIndex((item) => item === document.activeElement) + step) % items.length)?.focus();
    }
  });
})();
