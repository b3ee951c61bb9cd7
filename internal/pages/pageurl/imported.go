package pageurl

import (
	"cmp"
	"fmt"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// MaxTitles is how many titles the threads of one link can have in an export, and still be taken for one page whose
// title has changed. More titles mean that the site reported the same link for different pages.
const MaxTitles = 5

// MaxMappings limits the entries of a [Mapping].
const MaxMappings = 100

var (
	mappingEntry  = regexp.MustCompile(`(?is)^(.*)=\s*(https?://.*)$`)
	linkStart     = regexp.MustCompile(`(?i)^(?:([a-z][a-z0-9+.-]*):)?//([^/?#]*)/?`)
	percentEscape = regexp.MustCompile(`%[0-9a-fA-F]{2}`)
)

// A Mapping replaces the prefixes of links that have moved. The zero value changes nothing.
type Mapping []prefixRule // the longest prefix first

type prefixRule struct{ site, prefix, replacement string }

// ParseMapping reads entries of the form OLD=NEW. NEW is an absolute URL. OLD is a URL, whose scheme and "www." do not
// matter, or the start of links without a host, such as "/". An empty OLD matches all links without a host.
func ParseMapping(entries []string) (Mapping, error) {
	if len(entries) > MaxMappings {
		return nil, fmt.Errorf("there can be at most %d URL mappings", MaxMappings)
	}
	var m Mapping
	for _, entry := range entries {
		parts := mappingEntry.FindStringSubmatch(strings.TrimSpace(entry))
		if parts == nil || !isWeb(parts[2]) || (strings.Contains(parts[1], "://") && !isWeb(parts[1])) {
			return nil, fmt.Errorf("the URL mapping %.200q must have the form OLD=NEW, such as "+
				"http://old.example/blog/=https://blog.example/", entry)
		}
		old := strings.TrimSpace(parts[1])
		m = append(m, newPrefixRule(old, parts[2]))
		if !strings.Contains(old, "://") && !strings.HasPrefix(old, "/") && isWeb("https://"+old) {
			m = append(m, newPrefixRule("https://"+old, parts[2]))
		}
	}
	slices.SortStableFunc(m, func(a, b prefixRule) int { return cmp.Compare(len(b.prefix), len(a.prefix)) })
	return m, nil
}

func isWeb(link string) bool {
	_, err := Parse(link)
	return err == nil
}

func newPrefixRule(old, replacement string) prefixRule {
	site, prefix := splitSite(old)
	return prefixRule{site, prefix, replacement}
}

// splitSite returns a link's site, which is empty if the link has no host, and the rest with uniform escapes.
func splitSite(link string) (site, rest string) {
	rest = link
	if parts := linkStart.FindStringSubmatch(link); parts != nil {
		_, site = parseOrigin(strings.ToLower(cmp.Or(parts[1], "https")), parts[2])
		site, rest = cmp.Or(site, link), "/"+link[len(parts[0]):] // an invalid host is still a host
	}
	return site, percentEscape.ReplaceAllStringFunc(escape(rest, linkSafe+"#"), strings.ToUpper)
}

// Apply returns a link with the longest matching prefix replaced. A prefix that ends in the path matches only whole
// segments.
func (m Mapping) Apply(link string) string {
	if len(m) == 0 || strings.TrimSpace(link) == "" {
		return link
	}
	site, target := splitSite(strings.TrimSpace(link))
	for _, rule := range m {
		if mapped, ok := rule.apply(target); ok && rule.site == site {
			return mapped
		}
	}
	return link
}

func (r prefixRule) apply(target string) (string, bool) {
	rest, ok := strings.CutPrefix(target, r.prefix)
	if strings.Contains(r.prefix, "?") {
		return r.replacement + rest, ok
	}
	directory := strings.TrimSuffix(r.prefix, "/")
	if r.prefix != "" {
		rest, ok = strings.CutPrefix(target, directory)
		ok = ok && (rest == "" || strings.IndexByte("/?#", rest[0]) >= 0)
	}
	if rest == "" || rest[0] == '?' || rest[0] == '#' {
		return r.replacement + rest, ok
	}
	return strings.TrimSuffix(r.replacement, "/") + "/" + strings.TrimPrefix(rest, "/"), ok
}

// Resolve completes a link that lacks its scheme, or its scheme and host, from the origins of a space. It returns the
// link as it is if that is ambiguous.
func Resolve(link string, origins []string) string {
	switch {
	case link == "" || isWeb(link):
	case strings.HasPrefix(link, "//"):
		return "https:" + link
	case strings.IndexByte("/?#", link[0]) >= 0:
		if origin := mainOrigin(origins); origin != "" {
			return origin + "/" + strings.TrimPrefix(link, "/")
		}
	default:
		if page, err := Parse("https://" + link); err == nil {
			if page, allowed := page.On(origins); allowed {
				return page.URL()
			}
		}
	}
	return link
}

// mainOrigin returns the first origin if all serve one site, apart from local previews, and otherwise "".
func mainOrigin(origins []string) string {
	if public := slices.DeleteFunc(slices.Clone(origins), isLocal); len(public) > 0 {
		origins = public
	}
	for _, origin := range origins {
		home, _ := Parse(origin)
		if _, same := home.On(origins[:1]); !same {
			return ""
		}
	}
	return strings.Join(origins[:min(len(origins), 1)], "")
}

func isLocal(origin string) bool {
	u, err := url.Parse(origin)
	if err != nil {
		return false
	}
	ip, _ := netip.ParseAddr(u.Hostname())
	return ip.IsLoopback() || strings.HasSuffix("."+u.Hostname(), ".localhost")
}
