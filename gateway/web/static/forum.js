// @ts-check
// Updates the topic list and threads in place, and sends likes and follows without a page load.
(() => {
  "use strict";
  const region = document.querySelector("#thread, #feed");
  if (!region) return;

  /** Attributes that record what the reader did or has yet to see. An update never changes them. */
  const readerState = new Set(["open", "autofocus", "tabindex"]);

  /** @param {Node} node */
  const isKept = (node) => node instanceof Element && node.hasAttribute("data-keep");

  /**
   * Makes an element look like its new version, but keeps every node that is still there. Focus, selection, open menus
   * and composers therefore survive. Comments never change places, even if the sort order says so.
   * @param {Element} current
   * @param {Element} fresh
   */
  function patch(current, fresh) {
    if (isKept(current) || current.isEqualNode(fresh) || current.hasAttribute("data-sending")) return;
    const inThread = region?.id === "thread";
    for (const {name} of [...current.attributes]) {
      const stays = readerState.has(name) || inThread && name === "data-unread";
      if (!stays && !fresh.hasAttribute(name)) current.removeAttribute(name);
    }
    for (const {name, value} of fresh.attributes) {
      if (!readerState.has(name) && current.getAttribute(name) !== value) current.setAttribute(name, value);
    }
    if (!inThread && current.matches("ol") && !current.contains(document.activeElement)) {
      current.replaceChildren(...fresh.childNodes); // topics do change places
    } else patchChildren(current, fresh);
  }

  /**
   * @param {Element} current
   * @param {Element} fresh
   */
  function patchChildren(current, fresh) {
    const unmatched = [...current.childNodes];
    /** @type {ChildNode | null} */
    let previous = null;
    for (const node of [...fresh.childNodes]) {
      const at = unmatched.findIndex((old) => isSameElement(old, node));
      const [old] = at < 0 ? [] : unmatched.splice(at, 1);
      if (old instanceof Element) {
        if (previous && !old.id && precedes(old, previous)) previous.after(old);
        patch(old, /** @type {Element} */ (node));
      } else if (previous) afterComposer(previous).after(node);
      else current.prepend(node);
      previous = old ?? node;
    }
    for (const node of unmatched) {
      const draft = node instanceof Element && node.querySelector(".composer");
      if (draft) node.replaceChildren(draft); // the comment is gone, but the reply to it is not
      else if (!isKept(node)) node.remove();
    }
  }

  /** @type {(a: Node, b: Node) => boolean} */
  const isSameElement = (a, b) => a instanceof Element && b instanceof Element && a.tagName === b.tagName &&
    a.id === b.id && (a.id !== "" || a.className === b.className);

  /** @type {(a: Node, b: Node) => boolean} */
  const precedes = (a, b) => Boolean(b.compareDocumentPosition(a) & Node.DOCUMENT_POSITION_PRECEDING);

  /**
   * Returns the composer that follows a node, or else the node, so that nothing separates a comment from its composer.
   * @param {ChildNode} node
   */
  function afterComposer(node) {
    const next = /** @type {Element} */ (node).nextElementSibling;
    return next?.matches("li > .composer") ? next : node;
  }

  /** Returns the elements that the reader may be looking at, the most likely one first. */
  function landmarks() {
    const focused = document.activeElement?.closest(".composer, article");
    return [focused ?? [], ...document.querySelectorAll(".thread article")].flat().filter((element) => {
      const box = element.getBoundingClientRect();
      return box.bottom > 0 && box.top < innerHeight;
    });
  }

  let changedWhileHidden = false;
  region.addEventListener("htmx:configRequest", (e) => {
    if (!document.hidden) return;
    changedWhileHidden = true;
    /** @type {CustomEvent} */ (e).detail.parameters.background = "1"; // nobody has read it yet
  });
  document.addEventListener("visibilitychange", () => {
    const trigger = region.getAttribute("hx-trigger")?.split(" ")[0];
    if (changedWhileHidden && trigger) document.body.dispatchEvent(new CustomEvent(trigger));
    changedWhileHidden = false;
  });

  region.addEventListener("htmx:beforeSwap", (e) => {
    const {detail} = /** @type {CustomEvent} */ (e);
    detail.shouldSwap = false;
    const fresh = new DOMParser().parseFromString(detail.serverResponse, "text/html").getElementById(region.id);
    if (detail.xhr.status !== 200 || !fresh) return;
    const before = scrollY > 0 ? landmarks().map((element) => ({element, top: element.getBoundingClientRect().top})) : [];
    patchChildren(region, fresh);
    region.dispatchEvent(new CustomEvent("htmx:afterSettle", {bubbles: true, detail: {}}));
    const anchor = before.find(({element}) => element.isConnected);
    if (anchor) scrollBy(0, anchor.element.getBoundingClientRect().top - anchor.top);
  });

  /**
   * Flips a like or follow button, and the count in it.
   * @param {HTMLButtonElement} button
   */
  function toggle(button) {
    const on = button.ariaPressed !== "true", count = button.querySelector("b");
    button.ariaPressed = String(on);
    button.value = on ? "0" : "1";
    if (count) count.textContent = String(Number(count.textContent) + (on ? 1 : -1) || "");
  }

  document.addEventListener("submit", async (e) => {
    const button = e.submitter;
    if (!(button instanceof HTMLButtonElement) || !button.form || !button.matches("[form=act][aria-pressed]")) return;
    e.preventDefault();
    if (button.hasAttribute("data-sending")) return;
    const body = new FormData(button.form, button);
    toggle(button);
    button.toggleAttribute("data-sending", true);
    const response = await fetch(button.formAction, {method: "POST", body, headers: {"HX-Request": "true"}})
      .catch(() => null);
    button.removeAttribute("data-sending");
    if (response?.ok) return;
    toggle(button);
    const page = new DOMParser().parseFromString(await response?.text() ?? "", "text/html");
    const signedOut = response?.status === 401 && "Your session has expired. Sign in again.";
    const cause = signedOut || page.getElementById("detail")?.textContent;
    showError(button, cause || "The server cannot be reached. Try again.");
  });

  document.addEventListener("click", async (e) => {
    const link = /** @type {Element} */ (e.target).closest(".menu a[data-icon=link]");
    if (!(link instanceof HTMLAnchorElement) || !navigator.clipboard) return; // without HTTPS, it is an ordinary link
    e.preventDefault();
    const copied = await navigator.clipboard.writeText(link.href).then(() => true, () => false);
    if (!copied) return location.assign(link.href);
    const message = Object.assign(document.createElement("small"), {role: "status", textContent: "Link copied"});
    link.closest(".menu")?.before(message);
    link.closest(".menu")?.querySelector("summary")?.focus();
    setTimeout(() => message.remove(), 2000);
  });

  /**
   * Shows an error next to a button, because the top of the page may be far away.
   * @param {HTMLButtonElement} button
   * @param {string} text
   */
  function showError(button, text) {
    document.getElementById("action-error")?.remove();
    const message = Object.assign(document.createElement("p"), {id: "action-error", role: "alert", textContent: text});
    message.classList.add("reason", "bad");
    (button.closest(".actions-bar") ?? button).after(message);
    button.addEventListener("click", () => message.remove(), {once: true});
  }
})();
