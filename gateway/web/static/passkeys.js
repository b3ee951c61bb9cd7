// @ts-check
// Runs the WebAuthn ceremony of a passkey form, and submits the result in the form's field "passkey".
//
//   <form data-passkey="create|get" data-options="JSON" hidden>
//     <input type="hidden" name="passkey"><p data-error="failed" hidden>…</p><p data-error="duplicate" hidden>…</p>
//   </form>
//
// A form with data-autofill also offers passkeys in the autofill list of the page's username field.
(() => {
  "use strict";

  /** @typedef {{id: string, type: "public-key"}} Descriptor */
  /**
   * @typedef {object} Options WebAuthn options whose binary fields are base64url
   * @property {string} challenge
   * @property {{id: string}} [user]
   * @property {Descriptor[]} [allowCredentials]
   * @property {Descriptor[]} [excludeCredentials]
   */

  /** @param {string} text base64url */
  const decode = (text) => Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));

  /** @param {ArrayBuffer} bytes */
  const encode = (bytes) =>
    btoa(String.fromCharCode(...new Uint8Array(bytes))).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");

  /**
   * Decodes the options. PublicKeyCredential.parseCreationOptionsFromJSON is missing before Safari 18.4.
   * @param {string} json
   * @returns {PublicKeyCredentialCreationOptions & PublicKeyCredentialRequestOptions}
   */
  function parseOptions(json) {
    /** @type {Options} */
    const options = JSON.parse(json);
    /** @param {Descriptor[]} [list] */
    const descriptors = (list) => (list ?? []).map((d) => ({ ...d, id: decode(d.id) }));
    return Object.assign(JSON.parse(json), {
      challenge: decode(options.challenge),
      user: options.user && { ...options.user, id: decode(options.user.id) },
      allowCredentials: descriptors(options.allowCredentials),
      excludeCredentials: descriptors(options.excludeCredentials),
    });
  }

  /**
   * Encodes a credential. Some password managers return plain objects, so this does not test for classes.
   * @param {PublicKeyCredential} credential
   */
  function serialize(credential) {
    const r = /** @type {AuthenticatorAttestationResponse & AuthenticatorAssertionResponse} */ (credential.response);
    const response = r.attestationObject
      ? { attestationObject: encode(r.attestationObject), transports: r.getTransports?.() }
      : {
        authenticatorData: encode(r.authenticatorData),
        signature: encode(r.signature),
        userHandle: r.userHandle ? encode(r.userHandle) : undefined,
      };
    return JSON.stringify({
      id: credential.id,
      rawId: encode(credential.rawId),
      type: credential.type,
      response: { ...response, clientDataJSON: encode(r.clientDataJSON) },
    });
  }

  /** @param {HTMLFormElement} form */
  function activate(form) {
    const field = /** @type {HTMLInputElement} */ (form.elements.namedItem("passkey"));
    let pending = new AbortController();
    // Autofill and the button can both succeed. A second submission would be refused, because the first one signs in.
    let submitted = false;
    addEventListener("pageshow", (e) => { if (e.persisted) submitted = false; });

    /** @param {string} name the error to show, or "" for none */
    function showError(name) {
      for (const p of form.querySelectorAll("p")) if (p.dataset.error) p.hidden = p.dataset.error !== name;
    }

    /** @param {CredentialMediationRequirement} [mediation] */
    async function run(mediation) {
      pending.abort(); // a browser allows one ceremony at a time
      pending = new AbortController();
      const request = { publicKey: parseOptions(form.dataset.options ?? ""), signal: pending.signal };
      const credential = await (form.dataset.passkey === "create"
        ? navigator.credentials.create(request)
        : navigator.credentials.get({ ...request, mediation }));
      if (submitted) return;
      submitted = true;
      field.value = serialize(/** @type {PublicKeyCredential} */ (credential));
      form.submit();
    }

    async function offerAutofill() {
      if (!("autofill" in form.dataset) || !(await PublicKeyCredential.isConditionalMediationAvailable?.())) return;
      await run("conditional").catch(() => {}); // the user has not asked for anything, so there is nothing to report
    }

    form.addEventListener("submit", (e) => {
      e.preventDefault();
      showError("");
      run().catch((/** @type {Error} */ error) => {
        if (error.name === "AbortError") return;
        showError(error.name === "InvalidStateError" ? "duplicate" : "failed");
        void offerAutofill();
      });
    });
    form.hidden = false;
    void offerAutofill();
  }

  const form = document.querySelector("form[data-passkey]");
  if (!(form instanceof HTMLFormElement) || !window.PublicKeyCredential) return;
  document.getElementById("passkey-unsupported")?.remove();
  activate(form);
})();
