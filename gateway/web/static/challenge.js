// @ts-check
// Solves a form's challenge while the person fills it in, and sends the solution with it.
(() => {
  "use strict";

  const form = document.querySelector("form[data-challenge]");
  if (!(form instanceof HTMLFormElement)) return;
  const field = form.appendChild(Object.assign(document.createElement("input"), {type: "hidden", name: "altcha"}));
  /** @type {Promise<typeof import("./altcha.js")>} */
  const solver = import(form.dataset.solver ?? "");
  /** @type {Promise<() => Promise<string>> | undefined} */
  let started;
  const start = () => started ??= solver.then((s) => s.startChallenge(`/api/challenge?purpose=${form.dataset.challenge}`));

  form.addEventListener("input", start);
  form.addEventListener("submit", async (e) => {
    e.preventDefault();
    const button = e.submitter ?? form;
    if (button.ariaBusy) return;
    button.ariaBusy = "true";
    field.value = await start().then((solution) => solution(), () => "");
    started = undefined; // a solution works once
    form.submit();
    addEventListener("pagehide", () => { button.ariaBusy = null; }, {once: true});
  });
})();
