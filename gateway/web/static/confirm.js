// @ts-check
// Shows the confirmation step of a destructive action as a modal dialog. The markup works without this script:
//
//   <details data-confirm>
//     <summary>Delete…</summary><div><p>Question?</p><p>Effect.</p><button>Delete</button></div>
//   </details>
(() => {
  "use strict";

  /**
   * Moves the contents of a confirmation into a dialog, and puts them back when the dialog closes.
   * @param {HTMLDetailsElement} details
   * @param {Element} panel the element that holds the question and the button
   */
  function confirm(details, panel) {
    const dialog = document.createElement("dialog"), cancel = document.createElement("button");
    const [question, effect] = panel.querySelectorAll("p");
    dialog.className = "confirm";
    dialog.role = "alertdialog";
    dialog.ariaLabel = question.textContent;
    cancel.type = "button";
    cancel.className = "plain";
    cancel.textContent = "Cancel";
    cancel.autofocus = !panel.querySelector("input:not([type=hidden])");
    [...panel.querySelectorAll("button")].at(-1)?.after(cancel);
    dialog.addEventListener("click", (e) => {
      if (e.target === cancel || e.target === dialog) dialog.close();
    });
    dialog.addEventListener("close", () => {
      for (const input of panel.querySelectorAll("input")) input.value = input.defaultValue; // discard edits
      cancel.remove();
      details.append(panel);
      dialog.remove();
    });
    dialog.append(panel);
    details.after(dialog); // inside the same form
    dialog.showModal();

    const choices = panel.querySelector("ul")?.innerText; // only the visible lines, now that the dialog is open
    dialog.setAttribute("aria-description", [choices, effect?.textContent].filter(Boolean).join(" "));
  }

  document.addEventListener("click", (e) => {
    const summary = e.target instanceof Element ? e.target.closest("details[data-confirm] > summary") : null;
    const details = summary?.parentElement, panel = summary?.nextElementSibling;
    if (!(details instanceof HTMLDetailsElement) || details.open || !panel) return;
    e.preventDefault();
    // The confirmation's own fields can be filled in only after it opens.
    const form = details.closest("form"), invalid = [...form?.querySelectorAll(":invalid") ?? []];
    if (invalid.every((field) => panel.contains(field)) || form?.reportValidity()) confirm(details, panel);
  });

  // A browser cannot report an invalid field that is collapsed, so expand everything around it.
  document.addEventListener("invalid", (e) => {
    if (!(e.target instanceof Element)) return;
    for (let d = e.target.closest("details"); d; d = d.parentElement?.closest("details") ?? null) {
      if (!d.matches("[data-confirm]")) d.open = true;
    }
  }, true);
})();
