// Package pageurl decides which URLs name the same page of a site, so that they share a comment thread.
//
// Addresses are stored as parts of keys. Changing how an existing URL is normalized would detach its thread. The
// widget repeats these rules in gateway/widget/src/address.js, and test/testutil/pagevectors keeps the two equal.
package pageurl

import (
	"errors"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/idna"
	"golang.org/x/text/unicode/norm"
)

// MaxLength limits a URL after its tracking parameters are removed, in bytes.
const MaxLength = 2048

// The reasons why [Parse] rejects a URL.
var (
	ErrNotWeb  = errors.New("not an absolute http or https URL")
	ErrTooLong = errors.New("URL too long")
)

var (
	// ignoredParameter matches the names of query parameters that track a visit or select a comment.
	ignoredParameter = regexp.MustCompile(`(?i)^((utm|mtm|pk|hsa|gad|vero|oly)_.*|(fb|g|d|tw|tt|y|ys)clid|msclkid|` +
		`[gw]braid|srsltid|igshid|igsh|mibextid|li_fat_id|mc_[ce]id|mkt_tok|_ga|_gl|_hs(enc|mi)|__hs(tc|sc|fp)|` +
		`_openstat|ck_subscriber_id|ref|ref_src|ref_url|amp|replytocom|cpage|ticketing[_-].*)$`)
	// ignoredSegment matches a directory's default file, and a page of WordPress comments.
	ignoredSegment = regexp.MustCompile(`^(index\.(html?|php)|comment-page-\d+)$`)
	hostName       = regexp.MustCompile(`^[a-z0-9_-]+(\.[a-z0-9_-]+)*$`)
	// hostProfile maps host names as browsers do, which accept underscores.
	hostProfile = idna.New(idna.MapForLookup(), idna.StrictDomainName(false), idna.CheckHyphens(false))
)

// Page is a parsed URL.
type Page struct {
	// Origin is spelled as in a browser's Origin header.
	Origin string
	// Site is the host and port without "www.". It is the same for the origins that usually serve the same pages.
	Site string
	// Target is the path, query and route of a link to the page: as they were written, without tracking parameters.
	Target string
	// Address identifies the page. It is the same for all spellings of the URL, and has no scheme.
	Address string
}

// URL returns a link to the page.
func (p Page) URL() string { return p.Origin + p.Target }

// CommentURL returns a link to a comment on the page. The fragment of a single-page app belongs to its router, so such
// a link names the comment in the query.
func (p Page) CommentURL(id string) string {
	document, route, routed := strings.Cut(p.URL(), "#")
	switch {
	case !routed:
		return document + "#ticketing-comment-" + id
	case strings.Contains(document, "?"):
		return document + "&ticketing-comment=" + id + "#" + route
	}
	return document + "?ticketing-comment=" + id + "#" + route
}

// WithCanonical returns the page that p stands for if its document has a canonical link. All routes of a single-page
// app share one document, so a link without a route replaces a page with one only if its path ends with that route.
func (p Page) WithCanonical(link Page) Page {
	_, route, routed := strings.Cut(p.Address, "#!")
	switch {
	case !routed || strings.Contains(link.Address, "#"):
		return link
	case link.sitePath() == p.sitePath():
		if routed, err := Parse(link.URL() + p.Target[strings.IndexByte(p.Target, '#'):]); err == nil {
			return routed
		}
	case strings.HasSuffix(link.Address, route):
		return link
	}
	return p
}

// sitePath returns the address without its query and route.
func (p Page) sitePath() string { return p.Address[:strings.IndexAny(p.Address+"?", "?#")] }

// Parse normalizes an absolute URL. It drops credentials and the fragment, unless the fragment is the route of a
// single-page app, such as #/posts/1 or #!posts/1.
func Parse(raw string) (p Page, err error) {
	if len(raw) > 4*MaxLength {
		return p, ErrTooLong
	}
	scheme, rest, _ := strings.Cut(strings.TrimSpace(raw), "://")
	rest, route, _ := strings.Cut(rest, "#")
	rest, query, _ := strings.Cut(rest, "?")
	authority, path, _ := strings.Cut(strings.ReplaceAll(rest, `\`, "/"), "/")
	if p.Origin, p.Site = parseOrigin(strings.ToLower(scheme), authority); p.Origin == "" {
		return Page{}, ErrNotWeb
	}
	kept, sorted := parseQuery(query)
	p.Target = "/" + escape(path, linkSafe) + prefixed("?", kept)
	p.Address = p.Site + normalizePath(path) + prefixed("?", sorted)
	if strings.HasPrefix(route, "/") || strings.HasPrefix(route, "!") {
		route, _, _ = strings.Cut(route, "#")
		path, query, _ := strings.Cut(route, "?")
		kept, sorted := parseQuery(query)
		if address := normalizePath(strings.TrimPrefix(path, "!")) + prefixed("?", sorted); address != "" {
			p.Target += "#" + escape(path, linkSafe) + prefixed("?", kept)
			p.Address += "#!" + address
		}
	}
	if len(p.URL()) > MaxLength {
		return Page{}, ErrTooLong
	}
	return p, nil
}

// parseOrigin returns empty strings if the scheme, the host or the port is not valid.
func parseOrigin(scheme, authority string) (origin, site string) {
	defaultPort, ok := map[string]string{"http": "80", "https": "443"}[scheme]
	u, err := url.Parse("//" + authority[strings.LastIndexByte(authority, '@')+1:])
	if !ok || err != nil {
		return "", ""
	}
	host := u.Hostname()
	if ip, err := netip.ParseAddr(host); err == nil && ip.Is6() && ip.Zone() == "" {
		host = "[" + ip.String() + "]"
	} else if host, ok = asciiHost(host); !ok {
		return "", ""
	}
	port, err := strconv.ParseUint("0"+u.Port(), 10, 16)
	if err != nil {
		return "", ""
	}
	origin, site = scheme+"://"+host, host
	for strings.HasPrefix(site, "www.") {
		site = site[len("www."):]
	}
	if number := strconv.FormatUint(port, 10); port != 0 && number != defaultPort {
		origin += ":" + number
		if port != 80 && port != 443 {
			site += ":" + number
		}
	}
	return origin, site
}

func asciiHost(host string) (string, bool) {
	ascii, err := hostProfile.ToASCII(host)
	ascii = strings.TrimSuffix(ascii, ".")
	return ascii, err == nil && utf8.ValidString(host) && len(ascii) <= 253 && hostName.MatchString(ascii)
}

// normalizePath resolves dot segments, and drops empty segments and default file names. Case is significant.
func normalizePath(path string) string {
	var segments []string
	for segment := range strings.SplitSeq(path, "/") {
		segment = normalizeText(segment)
		switch segment {
		case "", ".":
		case "..":
			segments = segments[:max(len(segments)-1, 0)]
		default:
			segments = append(segments, segment)
		}
	}
	for len(segments) > 0 && ignoredSegment.MatchString(segments[len(segments)-1]) {
		segments = segments[:len(segments)-1]
	}
	return prefixed("/", strings.Join(segments, "/"))
}

// parseQuery drops the ignored parameters. It returns the others as they were written, and normalized and sorted.
func parseQuery(query string) (kept, sorted string) {
	var written, normalized []string
	for pair := range strings.SplitSeq(query, "&") {
		name, value, _ := strings.Cut(strings.ReplaceAll(pair, "+", " "), "=")
		if name = normalizeText(name); name != "" && !ignoredParameter.MatchString(name) {
			written = append(written, escape(pair, linkSafe))
			normalized = append(normalized, name+prefixed("=", normalizeText(value)))
		}
	}
	slices.Sort(normalized)
	return strings.Join(written, "&"), strings.Join(slices.Compact(normalized), "&")
}

// normalizeText gives a part of a URL one spelling: in Unicode form NFC, with all but unreserved characters escaped.
func normalizeText(text string) string {
	decoded := make([]byte, 0, len(text))
	for i := 0; i < len(text); i++ {
		b := text[i]
		if b == '%' && i+2 < len(text) {
			if n, err := strconv.ParseUint(text[i+1:i+3], 16, 8); err == nil {
				b = byte(n)
				i += 2
			}
		}
		decoded = append(decoded, b)
	}
	if utf8.Valid(decoded) {
		decoded = norm.NFC.Bytes(decoded)
	}
	return escape(string(decoded), "")
}

// linkSafe are the characters that a link keeps as they are, besides the unreserved ones.
const linkSafe = "%/?!$&'()*+,;=:@"

// escape percent-encodes all bytes except unreserved characters (RFC 3986) and those in keep.
func escape(text, keep string) string {
	const hex = "0123456789ABCDEF"
	out := make([]byte, 0, len(text))
	for _, b := range []byte(text) {
		if letter := b | 0x20; ('a' <= letter && letter <= 'z') || ('0' <= b && b <= '9') ||
			strings.IndexByte("-._~", b) >= 0 || strings.IndexByte(keep, b) >= 0 {
			out = append(out, b)
		} else {
			out = append(out, '%', hex[b>>4], hex[b&15])
		}
	}
	return string(out)
}

func prefixed(prefix, text string) string {
	if text == "" {
		return ""
	}
	return prefix + text
}

// On returns the page on the one of the origins that serves its site, and whether there is one. It prefers the page's
// own origin.
func (p Page) On(origins []string) (Page, bool) {
	if slices.Contains(origins, p.Origin) {
		return p, true
	}
	for _, origin := range origins {
		if home, err := Parse(origin); err == nil && home.Site == p.Site {
			p.Origin = origin
			return p, true
		}
	}
	return p, false
}
