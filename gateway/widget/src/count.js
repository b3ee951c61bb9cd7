import {h} from "./dom.js";
import {spaceOf} from "./element.js";
import {request, urlOf} from "./http.js";
import {pageOf, resolve} from "./page.js";
import {Strings, languageOf} from "./strings.js";

const maxPages = 100; // the server's limit for one request
const maxURLLength = 7000; // proxies commonly refuse a request line of more than 8 KB

/** @type {Set<CountElement>} */
const waiting = new Set();

/** <ticketing-count> shows the number of comments on a page. Its own content shows until then, or if that fails. */
export class CountElement extends HTMLElement {
  static observedAttributes = ["site", "space", "page-key", "page-url"];

  #shadow = this.attachShadow({mode: "open"});

  connectedCallback() {
    this.attributeChangedCallback();
  }

  attributeChangedCallback() {
    this.#shadow.replaceChildren(h("slot"));
    if (!waiting.size) {
      // All counts of a page share one request, so wait until the parser has seen them.
      if (document.readyState === "loading") addEventListener("DOMContentLoaded", loadCounts, {once: true});
      else setTimeout(loadCounts);
    }
    waiting.add(this);
  }

  /** Returns the page's URL and key. Inside a link, the default page is the link's target. */
  target() {
    const {url, canonical, key} = pageOf(this);
    const link = !this.hasAttribute("page-url") && resolve(this.closest("a")?.href);
    return {url: link || canonical || url, key};
  }

  /** @param {number} count */
  show(count) {
    const text = new Strings(languageOf(this));
    this.#shadow.replaceChildren(this.hasAttribute("number-only") ? String(count) : text.count("comments", count));
  }
}

function loadCounts() {
  /** @type {{url: URL, space: string, elements: CountElement[]}[]} */
  const batches = [];
  for (const element of waiting) {
    if (!element.isConnected) continue;
    const space = spaceOf(element), query = new URLSearchParams(element.target());
    let batch = batches.findLast((b) => b.space === space);
    if (!batch || batch.elements.length === maxPages || `${batch.url}&${query}`.length > maxURLLength) {
      batches.push(batch = {url: urlOf("/api/embed/counts", {space}), space, elements: []});
    }
    for (const [name, value] of query) batch.url.searchParams.append(name, value);
    batch.elements.push(element);
  }
  waiting.clear();
  for (const {url, elements} of batches) {
    const asked = elements.map((element) => JSON.stringify(element.target()));
    request(url).then((response) => response.json()).then(({counts}) => elements.forEach((element, i) => {
      if (JSON.stringify(element.target()) === asked[i]) element.show(counts[i]);
    })).catch(() => {});
  }
}
