// Identifies the host page. The server normalizes the URLs.

const anchor = "#ticketing-comment-";

/** The canonical URL, and the path at which it first appeared. */
let seen = {canonical: "", path: ""};

/** Returns the canonical URL, unless client-side navigation has left that of the previous page in the head. */
function canonicalURL() {
  /** @type {HTMLLinkElement | null} */
  const link = document.querySelector("link[rel~=canonical i]");
  const canonical = resolve(link?.getAttribute("href"));
  if (canonical !== seen.canonical) seen = {canonical, path: location.pathname};
  if (!canonical) return "";
  const paths = [seen.path, new URL(canonical).pathname].map((path) => path.replace(/\/$/, ""));
  return paths.includes(location.pathname.replace(/\/$/, "")) ? canonical : "";
}

/**
 * Returns an absolute URL without its fragment, or "" for an empty or malformed one.
 * @param {string | null | undefined} url
 */
export function resolve(url) {
  try {
    return url ? new URL(url, document.baseURI).href.split("#")[0] : "";
  } catch {
    return "";
  }
}

/**
 * @param {Element} element
 * @returns {Page}
 */
export function pageOf(element) {
  const url = resolve(element.getAttribute("page-url")), key = element.getAttribute("page-key") ?? "";
  return url ? {url, canonical: "", key} : {url: resolve(location.href), canonical: canonicalURL(), key};
}

/**
 * @param {Page} page
 * @param {string} id
 */
export const permalink = (page, id) => page.url + anchor + id;

/** Returns the ID of the comment that the URL points to. */
export const linkedComment = () => location.hash.match(`^${anchor}([0-9a-z]{26})$`)?.[1];

/**
 * Calls `listener` whenever client-side navigation may have changed the page.
 * @param {() => void} listener
 * @param {AbortSignal} signal
 */
export function onNavigation(listener, signal) {
  addEventListener("popstate", listener, {signal});
  const {navigation} = /** @type {{navigation?: EventTarget}} */ (window);
  navigation?.addEventListener("currententrychange", listener, {signal});
  // Routers also change the title or the canonical link. Without the Navigation API, that is the only sign.
  const observer = new MutationObserver(listener);
  observer.observe(document.head, {subtree: true, childList: true, characterData: true, attributeFilter: ["href"]});
  signal.addEventListener("abort", () => observer.disconnect());
}
