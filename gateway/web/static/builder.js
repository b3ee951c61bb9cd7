// @ts-check
// Enhances the rule editor. htmx replaces the conditions and the preview while the moderator keeps working, so this
// script carries their input and focus over to the new elements. The editor also works without it.
(() => {
  "use strict";
  const form = document.getElementById("rule-form");
  if (!(form instanceof HTMLFormElement)) return;

  /** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Control */

  /**
   * The controls that were edited, with the number of their last edit.
   * @type {Map<string, number>}
   */
  const edits = new Map();
  let editCount = 0;
  /**
   * The value of editCount when each request was sent. Its response knows nothing of later edits.
   * @type {WeakMap<XMLHttpRequest, number>}
   */
  const sentAfter = new WeakMap();
  /** @type {Control[]} */
  let unsent = [];
  /**
   * The ID of the focused element in the part that is being replaced, or null if the focus is elsewhere.
   * @type {string | null}
   */
  let focused = null;
  /**
   * The IDs of the summaries of the expanded sections in that part.
   * @type {string[]}
   */
  let expanded = [];

  /**
   * @param {string} name
   * @param {(detail: {xhr: XMLHttpRequest, target: HTMLElement, shouldSwap: boolean}) => void} handle
   */
  const on = (name, handle) =>
    form.addEventListener(`htmx:${name}`, (e) => handle(/** @type {CustomEvent} */ (e).detail));

  /** @param {string} id */
  const control = (id) => /** @type {Control | null} */ (document.getElementById(id));

  form.classList.add("enhanced");
  form.addEventListener("input", (e) => edits.set(/** @type {Control} */ (e.target).id, ++editCount));

  on("beforeRequest", ({xhr}) => {
    sentAfter.set(xhr, editCount);
    document.getElementById("faults")?.removeAttribute("id"); // app.js would focus it after every response
  });

  on("beforeSwap", ({xhr, target}) => {
    focused = target.contains(document.activeElement) ? document.activeElement?.id ?? "" : null;
    expanded = [...target.querySelectorAll("details[open] > summary")].map((summary) => summary.id);
    const sent = sentAfter.get(xhr) ?? editCount;
    unsent = [...edits].filter(([, at]) => at > sent).flatMap(([id]) => control(id) ?? [])
      .filter((c) => target.contains(c));
  });

  /**
   * Copies what was entered into a control to its replacement.
   * @param {Control} old
   */
  function carryOver(old) {
    const fresh = control(old.id);
    if (!fresh || fresh === old || fresh.type !== old.type) return;
    if ("checked" in old && "checked" in fresh && /radio|checkbox/.test(old.type)) {
      fresh.checked = old.checked;
      return;
    }
    fresh.value = old.value;
    if ("selectionStart" in old && "selectionStart" in fresh && old.selectionStart !== null) {
      fresh.setSelectionRange(old.selectionStart, old.selectionEnd);
    }
  }

  on("afterSwap", ({target}) => {
    for (const id of expanded) document.getElementById(id)?.parentElement?.setAttribute("open", "");
    unsent.splice(0).forEach(carryOver);
    // htmx cannot restore the focus if the element was removed, or was in a collapsed section.
    if (focused !== null && document.activeElement === document.body) {
      const next = document.getElementById(focused) ?? target.querySelector("[autofocus], #h-tests");
      /** @type {HTMLElement | null} */ (next ?? document.getElementById("save"))?.focus({preventScroll: true});
    }
    if (target.id === "conditions") target.dispatchEvent(new Event("input")); // updates the preview
    const status = document.getElementById("preview-status"), result = document.getElementById("preview-result");
    if (status && result && status.textContent !== result.textContent) status.textContent = result.textContent;
  });
})();
