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
  let hadFocus = false, scrolled = 0;

  /**
   * @param {string} name
   * @param {(detail: {xhr: XMLHttpRequest, target: HTMLElement, shouldSwap: boolean}) => void} handle
   */
  const on = (name, handle) => form.addEventListener(`htmx:${name}`, (e) => handle(/** @type {CustomEvent} */ (e).detail));

  /** @param {string} id */
  const control = (id) => /** @type {Control | null} */ (document.getElementById(id));

  form.classList.add("enhanced");
  form.addEventListener("input", (e) => edits.set(/** @type {Control} */ (e.target).id, ++editCount));

  on("beforeRequest", ({xhr}) => {
    sentAfter.set(xhr, editCount);
    document.getElementById("faults")?.removeAttribute("id"); // app.js would focus it after every response
  });

  on("beforeSwap", ({xhr, target}) => {
    hadFocus = target.contains(document.activeElement);
    scrolled = hadFocus ? document.getElementById("samples")?.scrollTop ?? 0 : 0;
    const sent = sentAfter.get(xhr) ?? editCount;
    unsent = [...edits].filter(([, at]) => at > sent).flatMap(([id]) => control(id) ?? []).filter((c) => target.contains(c));
  });

  // htmx restores the focus. The caret is set again here, because putting the text back moves it.
  on("afterSwap", ({target}) => {
    for (const old of unsent.splice(0)) {
      const fresh = control(old.id);
      if (!fresh || fresh === old || fresh.type !== old.type) continue;
      if (old instanceof HTMLInputElement && fresh instanceof HTMLInputElement && /radio|checkbox/.test(old.type)) {
        fresh.checked = old.checked;
        continue;
      }
      fresh.value = old.value;
      if (!(old instanceof HTMLSelectElement || fresh instanceof HTMLSelectElement) && old.selectionStart !== null) {
        fresh.setSelectionRange(old.selectionStart, old.selectionEnd);
      }
    }
    if (target.id === "conditions") target.dispatchEvent(new Event("input"));
    else if (hadFocus && document.activeElement === document.body) { // the focused test was removed
      (document.getElementById("h-tests") ?? document.getElementById("save"))?.focus({preventScroll: true});
    }
    const samples = document.getElementById("samples");
    if (samples && target.contains(samples)) samples.scrollTop = scrolled;
    const status = document.getElementById("preview-status"), result = document.getElementById("preview-result");
    if (status && result && status.textContent !== result.textContent) status.textContent = result.textContent;
  });
})();
