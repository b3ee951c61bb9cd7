// @ts-check
// Sends the form for a profile picture in the background, so that the browser can convert a refused file.
(() => {
  "use strict";

  const form = document.querySelector("form[data-uploader]");
  if (!(form instanceof HTMLFormElement)) return;
  const input = /** @type {HTMLInputElement} */ (form.querySelector("[type=file]"));
  const button = /** @type {HTMLButtonElement} */ (form.querySelector("button"));
  /** @type {Promise<typeof import("./image_upload.js")>} */
  const uploader = import(form.dataset.uploader ?? "");

  /**
   * Rejects with the page's message about the file, if it has one.
   * @param {Blob} file
   */
  const send = async (file) => {
    const body = new FormData(form);
    body.set(input.name, file, "picture");
    // The page after the redirect shows its notice only once, so only the browser may load it.
    const response = await fetch(form.action, {method: "POST", body, redirect: "manual"});
    if (response.type === "opaqueredirect") return;
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    throw Object.assign(new Error(), {status: Number(response.headers.get("Image-Status")),
      fault: page.getElementById("e-file")});
  };

  /** @param {HTMLElement} fault */
  const show = (fault) => {
    document.getElementById(fault.id)?.remove();
    fault.role = "alert";
    input.after(fault);
    input.ariaInvalid = "true";
    input.setAttribute("aria-describedby", "e-file h-file");
    input.focus();
  };

  input.accept = "image/*";
  form.addEventListener("submit", async (e) => {
    const file = input.files?.[0];
    if (!file) return;
    e.preventDefault();
    if (button.ariaBusy) return;
    button.ariaBusy = "true";
    try {
      await (await uploader).uploadImage(file, send);
      location.assign("/account/profile");
    } catch (error) {
      const {fault} = /** @type {{fault?: HTMLElement}} */ (error);
      if (fault) show(fault);
      else form.submit(); // the server's page explains any other failure
    } finally {
      button.ariaBusy = null;
    }
  });
})();
