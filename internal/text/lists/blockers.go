package lists

import (
	"regexp"
	"strings"
)

// This file reads the rules of ad blockers and of uBlacklist. Most of them do less than block a site, and an entry
// cannot express that, so they are skipped.

var (
	blockerHeader = regexp.MustCompile(`^(?:\[(?:Adblock|uBlock|AdGuard)|! *Title:)`)
	styleRule     = regexp.MustCompile(`^[^\s/#|]*(?:#@?[$?%]{0,2}#|\$@?\$)[^\s]`) // news.example##.banner
	anchoredHost  = regexp.MustCompile(`^\|\|((?:\*\.)?[^\s^/|*?=]*[^\s^/|*?=.-])(?:[\^/]\*?\|?)?$`)
	matchPattern  = regexp.MustCompile(`^(?:\*|https?)://([^/]+)(/.*)$`) // *://*.bad.example/*

	// The next two recognize rules in a text without a header, where a line may also be a URL.
	commonOption = regexp.MustCompile(`\$(?:.*,)?~?(?:third-party|[13]p|domain=|script|image|popup|subdocument|` +
		`xmlhttprequest|stylesheet|media|removeparam|redirect|csp=|badfilter|important|document)`)
	urlPattern = regexp.MustCompile(`^(?:title|url)/.+/[a-z]*$|^/[^/]|^[|&?=]|\^|^\.[^./?#]+(?:\?|/.)`)

	hostOnly = regexp.MustCompile(`^[\pL\pN][\pL\pN_.-]*\.[\pL\pN-]*[\pL\pN]$`)
	fileName = regexp.MustCompile(`\.(?:aspx?|cgi|css|gif|html?|jpe?g|js|json|mp4|php|png|svg|swf|webp|xml)$`)
)

// A blockerRule is the meaning of a line. It has a name or a reason to skip it.
type blockerRule struct {
	name    string
	skip    SkipReason
	cancels string // the name that an exception unblocks everywhere
}

// parseBlockerRule reads a line without its comment. It reports false if the line is not such a rule. In a text that
// has the header of an ad blocker list, everything but a host name is one.
func parseBlockerRule(s string, hasHeader bool) (blockerRule, bool) {
	if exception, ok := strings.CutPrefix(s, "@@"); ok {
		return blockerRule{skip: Exception, cancels: parseNetworkRule(exception).name}, true
	}
	if exception, ok := strings.CutPrefix(s, "@"); ok && strings.Contains(s, "/") {
		rule, _ := parseMatchPattern(exception)
		return blockerRule{skip: Exception, cancels: rule.name}, true
	}
	if styleRule.MatchString(s) {
		return blockerRule{skip: StyleRule}, true
	}
	if rule, ok := parseMatchPattern(s); ok {
		return rule, true
	}

	isHost := hostOnly.MatchString(s) && !fileName.MatchString(s)
	if (hasHeader && !isHost) || commonOption.MatchString(s) || urlPattern.MatchString(s) {
		return parseNetworkRule(s), true
	}
	return blockerRule{}, false
}

// parseNetworkRule reads an address pattern with optional options, such as ||bad.example^$important.
func parseNetworkRule(s string) blockerRule {
	address, options, _ := strings.Cut(s, "$")
	m := anchoredHost.FindStringSubmatch(address)
	if m == nil || !strings.Contains(m[1], ".") {
		return blockerRule{skip: URLPattern}
	}

	if options == "badfilter" {
		return blockerRule{skip: Exception, cancels: m[1]}
	}
	if !blocksVisits(options) {
		return blockerRule{skip: Conditional}
	}
	return blockerRule{name: m[1]}
}

// blocksVisits reports whether a rule with these options stops everyone who follows a link to its site. A rule with
// third-party does not: it lets people visit the site, and only keeps other sites from embedding it.
func blocksVisits(options string) bool {
	pages := false
	otherTypes := false
	for option := range strings.SplitSeq(options, ",") {
		switch name, _, _ := strings.Cut(option, "="); name {
		case "", "important", "reason":
		case "all", "doc", "document":
			pages = true
		case "popup", "script", "image", "subdocument", "frame", "xmlhttprequest", "xhr", "media":
			otherTypes = true
		default:
			return false
		}
	}
	return pages || !otherTypes
}

// parseMatchPattern reads a rule of uBlacklist. It reports false for any other line, including a URL.
func parseMatchPattern(s string) (blockerRule, bool) {
	m := matchPattern.FindStringSubmatch(s)
	if m == nil || (s[0] != '*' && !strings.HasSuffix(s, "*")) {
		return blockerRule{}, false
	}

	host := m[1]
	path := strings.TrimSuffix(m[2], "*")
	onlyHomePage := m[2] == "/"
	if onlyHomePage || strings.Contains(strings.TrimPrefix(host, "*.")+path, "*") {
		return blockerRule{skip: URLPattern}, true
	}
	return blockerRule{name: host + strings.TrimSuffix(path, "/")}, true
}
