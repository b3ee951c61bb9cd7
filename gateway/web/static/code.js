// @ts-check
// Adds a copy button to each code block.
(() => {
  "use strict";

  /** @param {HTMLButtonElement} button */
  async function copy(button) {
    const code = button.parentElement?.querySelector("code");
    if (!code) return;
    const copied = await navigator.clipboard?.writeText(code.textContent?.trimEnd() ?? "").then(() => true, () => false);
    if (!copied) getSelection()?.selectAllChildren(code); // the clipboard API needs HTTPS
    if (!copied && !document.execCommand("copy")) return;
    button.textContent = "Copied";
    setTimeout(() => button.textContent = "Copy", 2000);
  }

  function addButtons() {
    for (const block of document.querySelectorAll(".prose pre:not(:has(button))")) {
      const button = Object.assign(document.createElement("button"), {type: "button", className: "ghost"});
      Object.assign(button, {textContent: "Copy", ariaLive: "polite", onclick: () => copy(button)});
      button.toggleAttribute("data-keep");
      block.append(button);
    }
  }

  document.addEventListener("htmx:afterSettle", addButtons);
  addButtons();
})();
