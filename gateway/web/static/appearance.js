// @ts-check
// Updates the preview of the Appearance page while its form is edited. The server renders the preview, so it shows the
// images as they would be stored.
(() => {
  "use strict";

  const form = document.querySelector("form#appearance");
  const preview = document.querySelector("#preview");
  const status = document.querySelector("#preview-status");
  if (!(form instanceof HTMLFormElement) || !preview || !status) return;

  const pause = 300; // milliseconds without input before the preview is requested
  let timer = 0;
  let pending = new AbortController();

  const update = async () => {
    pending.abort();
    pending = new AbortController();
    const signal = pending.signal;

    try {
      const response = await fetch(form.dataset.preview ?? "", { method: "POST", body: new FormData(form), signal });
      const page = new DOMParser().parseFromString(`<body>${await response.text()}`, "text/html");
      if (response.ok && page.querySelector(".sample")) {
        preview.replaceChildren(...page.body.childNodes);
        status.textContent = "";
      } else if (response.status === 413) {
        status.textContent = "An upload can be at most 1 MB. Choose a smaller image, or save one image at a time.";
      } else if (page.body.children.length === 0) {
        status.textContent = page.body.textContent;
      } else {
        status.textContent = "The preview could not be updated.";
      }
    } catch {
      if (!signal.aborted) status.textContent = "The preview could not be updated.";
    }
  };

  /**
   * Reports whether a row of links lacks a part, as it does while it is being filled in.
   * @param {Element | null} row
   */
  const isIncomplete = (row) => {
    const filled = [...row?.querySelectorAll("input") ?? []].filter((input) => input.value !== "");
    return filled.length === 1;
  };

  form.addEventListener("input", (e) => {
    if (!(e.target instanceof HTMLInputElement)) return;

    const reset = form.querySelector('[name="remove"][value="accent"]');
    if (e.target.type === "color" && reset instanceof HTMLInputElement) reset.checked = false;

    document.querySelector("#unsaved")?.removeAttribute("hidden");
    clearTimeout(timer);
    if (!isIncomplete(e.target.closest(".link"))) timer = setTimeout(update, pause);
  });
})();
