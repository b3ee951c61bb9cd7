// Decides which URLs name the same page, by the rules of internal/pages/pageurl. Both must pass the same test vectors.

const ignoredParameter = new RegExp("^((utm|mtm|pk|hsa|gad|vero|oly)_.*|(fb|g|d|tw|tt|y|ys)clid|msclkid|" +
  "[gw]braid|srsltid|igshid|igsh|mibextid|li_fat_id|mc_[ce]id|mkt_tok|_ga|_gl|_hs(enc|mi)|__hs(tc|sc|fp)|" +
  "_openstat|ck_subscriber_id|ref|ref_src|ref_url|amp|replytocom|cpage|ticketing[_-].*)$", "i");
const ignoredSegment = /^(index\.(html?|php)|comment-page-\d+)$/;

/**
 * Returns a URL's fragment if it is the route of a single-page app, such as "#/posts/1" or "#!posts/1", or else "".
 * @param {string} url
 */
export const routeOf = (url) => url.match(/^[^#]*(#[/!][^#]*)/)?.[1] ?? "";

/**
 * Returns the form that all spellings of a page's URL share.
 * @param {string} url an absolute URL
 */
export function addressOf(url) {
  const {hostname, port, pathname, search, href} = new URL(url);
  const site = hostname.replace(/^(www\.)+|\.$/g, "") + prefixed(":", port.replace(/^(80|443)$/, ""));
  return site + normalizeTarget(pathname + search) + prefixed("#!", normalizeTarget(routeOf(href).slice(2)));
}

/**
 * Returns the page that a URL stands for if its document has a canonical link. All routes of a single-page app share
 * one document, so a link without a route replaces a page with one only if its path ends with that route.
 * @param {string} url
 * @param {string} link
 */
export function withCanonical(url, link) {
  const page = addressOf(url), canonical = addressOf(link), [, route] = page.split("#!");
  if (!route || canonical.includes("#")) return link;
  if (canonical.split("?")[0] === page.split(/[?#]/)[0]) return link.split("#")[0] + routeOf(url);
  return canonical.endsWith(route) ? link : url;
}

/** @param {string} target a path with an optional query */
function normalizeTarget(target) {
  const [path, query] = cut(target, "?");
  /** @type {string[]} */
  const segments = [];
  for (const segment of path.split("/").map(normalizeText)) {
    if (segment === "..") segments.pop();
    else if (segment && segment !== ".") segments.push(segment);
  }
  while (ignoredSegment.test(segments.at(-1) ?? "")) segments.pop();
  const parameters = query.replaceAll("+", "%20").split("&").map((pair) => cut(pair, "=").map(normalizeText))
    .filter(([name]) => name && !ignoredParameter.test(name)).map(([name, value]) => name + prefixed("=", value));
  return prefixed("/", segments.join("/")) + prefixed("?", [...new Set(parameters)].sort().join("&"));
}

/**
 * Gives a part of a URL one spelling: in Unicode form NFC, with all but unreserved characters escaped.
 * @param {string} text in ASCII, as browsers serialize URLs
 */
function normalizeText(text) {
  let escaped = text.replace(/%(?![0-9a-f]{2})/gi, "%25");
  try {
    escaped = encodeURIComponent(decodeURIComponent(escaped).normalize());
  } catch {
    // Bytes that are not UTF-8 stay as they are.
  }
  return escaped.replace(/%..|./g, (token) => {
    const byte = token[1] ? parseInt(token.slice(1), 16) : token.charCodeAt(0), character = String.fromCharCode(byte);
    return /[\w.~-]/.test(character) ? character : `%${byte.toString(16).toUpperCase().padStart(2, "0")}`;
  });
}

/**
 * Returns the text before and after the first separator.
 * @param {string} text
 * @param {string} separator
 */
function cut(text, separator) {
  const [before, ...after] = text.split(separator);
  return [before, after.join(separator)];
}

/**
 * @param {string} prefix
 * @param {string} text
 */
const prefixed = (prefix, text) => text && prefix + text;
