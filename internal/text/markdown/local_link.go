package markdown

import (
	"html"
	"net/url"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/util"
)

// localHref returns the escaped form of a path on this site, or "" for any other target.
func localHref(target []byte) string {
	if !isLocalPath(string(target)) {
		return ""
	}

	// The sanitizer may encode the path anew, which would turn "/%2Fhost" into "//host".
	href := string(util.URLEscape(target, false))
	u, err := url.Parse(href)
	if err != nil || !isLocalPath(u.Path) {
		return ""
	}
	return href
}

// isLocalPath reports whether browsers resolve a target on the page's own origin. They take a backslash for a slash,
// and ignore tabs and newlines.
func isLocalPath(target string) bool {
	return strings.HasPrefix(target, "/") && !strings.HasPrefix(target, "//") && !strings.Contains(target, `\`) &&
		!strings.ContainsFunc(target, unicode.IsControl)
}

// AbsoluteLinks makes the local links in this package's HTML work on other origins. home has no trailing slash.
func AbsoluteLinks(rendered, home string) string {
	// Quotation marks in text are escaped, so only attributes match.
	return strings.ReplaceAll(rendered, ` href="/`, ` href="`+html.EscapeString(home)+"/")
}
