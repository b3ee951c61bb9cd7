// @ts-check
// Updates a new identity provider's redirect URI while its name is typed.
(() => {
  "use strict";
  const name = document.querySelector("#sso-form #f-name");
  const uri = document.getElementById("redirect-uri");
  if (!(name instanceof HTMLInputElement) || !uri) return;

  const initial = uri.textContent ?? "";
  const update = () => {
    const segment = encodeURIComponent(name.value.trim());
    uri.textContent = segment ? initial.replace(/[^/]*\/callback$/, `${segment}/callback`) : initial;
  };
  name.addEventListener("input", update);
  addEventListener("pageshow", update); // the browser may have restored the field
})();
