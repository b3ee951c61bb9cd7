import {addressOf} from "./address.js";
import {h} from "./dom.js";
import {explain} from "./http.js";
import {anchoredComment, canonicalURL, linkedComment, onNavigation, pageOf, resolve} from "./page.js";
import {sessionOf} from "./session.js";
import {finishSignIn, startSignIn} from "./signin.js";
import {languageOf} from "./strings.js";
import {applyTheme} from "./theme.js";
import {Thread} from "./thread.js";

/** @type {ReturnType<typeof finishSignIn>} the sign-in that this page load completes */
let returning;

/**
 * Returns the slug of an element's space. The attribute `site` can spell it as the host that it was derived from.
 * @param {Element} element
 */
export function spaceOf(element) {
  const name = element.getAttribute("space") ?? element.getAttribute("site")?.replaceAll(".", "-") ?? "";
  return name.trim().replace(/^-$/, "");
}

export function defineCommentsElement() {
  returning = finishSignIn();
  returning?.done.catch(() => {}); // the element reports it, if there is one
  canonicalURL(); // notes which page the link is for, even if that page has no comments
  customElements.define("ticketing-comments", CommentsElement);
}

/** <ticketing-comments> shows the thread of the current page, and replaces it when the page changes. */
export class CommentsElement extends HTMLElement {
  static observedAttributes = ["site", "space", "page-key", "page-url", "lang", "sso-token"];

  #theme = applyTheme(this.attachShadow({mode: "open"}));
  /** @type {Thread | undefined} */
  #thread;
  #language = "";
  /** @type {string | undefined} the JWT that the session last followed */
  #assertion;
  #connection = new AbortController();
  #threadLifetime = new AbortController();
  #wasSeen = false;
  #timer = 0;

  connectedCallback() {
    const {signal} = this.#connection = new AbortController();
    onNavigation(() => this.#schedule(), signal);
    addEventListener("hashchange", () => this.#followLink(), {signal});
    addEventListener("online", () => this.#thread?.reload(), {signal});
    document.addEventListener("visibilitychange", () => this.#thread?.updateStream(), {signal});
    const observer = new IntersectionObserver((entries) => {
      this.#wasSeen ||= entries.some((entry) => entry.isIntersecting);
      this.#theme.update(); // there is no transition while the element is hidden
      this.#thread?.updateStream();
    }, {rootMargin: "400px"});
    observer.observe(this);
    const clock = setInterval(() => this.#updateTimes(), 60_000);
    signal.addEventListener("abort", () => {
      observer.disconnect();
      clearInterval(clock);
    });
    this.#schedule();
  }

  disconnectedCallback() {
    this.#connection.abort();
    this.restart();
  }

  attributeChangedCallback() {
    this.#schedule();
  }

  /** Discards the thread, and loads it again if the element is still on the page. */
  restart() {
    const old = this.#thread;
    this.#thread = undefined;
    this.#threadLifetime.abort();
    old?.updateStream();
    this.#theme.root.replaceChildren(h("slot"));
    this.#schedule();
  }

  /** @param {Thread} thread */
  shows(thread) {
    return thread === this.#thread;
  }

  /**
   * Reports whether a thread needs live updates. Readers who never scroll to the comments cost no connection.
   * @param {Thread} thread
   */
  isWatching(thread) {
    return this.shows(thread) && this.#wasSeen && !document.hidden;
  }

  /** Starts the host site's own sign-in if it has one, and otherwise the server's. */
  async signIn() {
    const thread = this.#thread, url = resolve(this.getAttribute("sign-in-url"));
    if (!thread) return;
    if (this.#assertion && !thread.session.tokens && await this.#followSite(thread, this.#assertion)) return;
    if (!this.dispatchEvent(new Event("ticketing-sign-in", {bubbles: true, cancelable: true}))) return;
    if (/^https?:/.test(url)) return location.assign(url);
    if (!await startSignIn(thread.session, this.#language)) thread.layout.showProblem(thread.text.get("cannotSignIn"));
  }

  /** Waits for the current task, in which a router may change the URL, the head and the attributes. */
  #schedule() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.isConnected && this.#update());
  }

  #update() {
    const space = spaceOf(this), page = pageOf(this), language = languageOf(this);
    const identity = `${space} ${page.key || addressOf(page.canonical || page.url)}`;
    const isSame = this.#thread?.identity === identity && this.#language === language;
    if (!isSame) this.restart();
    const thread = this.#thread ??= new Thread(this, sessionOf(space), page, identity);
    this.#language = language;
    // The widgets of a space share a session, so one sso-token is enough for all of them.
    const assertion = [this, ...document.querySelectorAll(this.localName)]
      .map((other) => spaceOf(other) === space && other.getAttribute("sso-token")).find(Boolean) || "";
    if (!isSame || assertion !== this.#assertion) this.#followSite(thread, this.#assertion = assertion);
    if (!isSame) this.#start(thread);
  }

  /** @param {Thread} thread */
  async #start(thread) {
    const {signal} = this.#threadLifetime = new AbortController();
    thread.session.addEventListener("change", () => thread.reload(), {signal});
    thread.session.addEventListener("signout", () => thread.closeForms(), {signal});
    this.#theme.update();
    this.#theme.root.replaceChildren(thread.layout.element);
    await thread.start();
    const signIn = returning;
    if (signIn?.space !== thread.session.space) return;
    returning = undefined;
    if (!linkedComment()) this.scrollIntoView();
    signIn.done.catch((error) => thread.layout.showProblem(explain(error, thread.text)));
  }

  /**
   * @param {Thread} thread
   * @param {string} assertion
   */
  async #followSite(thread, assertion) {
    try {
      await thread.session.follow(assertion);
      return true;
    } catch (error) {
      console.error("ticketing: signing in with the sso-token failed.", error);
      return false;
    }
  }

  #followLink() {
    const id = anchoredComment();
    if (id) this.#thread?.goTo(id);
  }

  #updateTimes() {
    for (const time of this.#theme.root.querySelectorAll("time")) {
      time.textContent = this.#thread?.text.ago(new Date(time.dateTime)) ?? "";
    }
  }
}
