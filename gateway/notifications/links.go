package notifications

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/publicsuffix"

	"ticketing/api"
	"ticketing/domain"
)

// linkPattern matches what a mail filter may look up, up to the next space: a URL, a domain name, the same with the
// dots of East Asian scripts, and an IPv4 address.
var linkPattern = regexp.MustCompile(`(?i)(` +
	`[a-z][a-z0-9+.-]*://|` +
	`([\pL\pM\pN\p{So}_@-]+\.)+\pL[\pL\pM]|` +
	`([a-z0-9-]+[.。．｡])+[a-z]{2}|` +
	`\d{1,3}(\.\d{1,3}){3}` +
	`)\S*`)

// withoutLinks replaces the links and domain names in text that no moderator has approved. Mail filters would hold
// them against the site's sender address, which also sends password resets.
func withoutLinks(text string) string {
	return replaceLinks(text, func(string) string { return "[…]" })
}

// titleWithoutLinks is withoutLinks for a title, except that a domain name at its start stays readable. That name is
// usually what the title is about.
func titleWithoutLinks(title string) string {
	return replaceLinks(title, func(link string) string {
		if !bareName.MatchString(link) || !strings.HasPrefix(title, link) {
			return "[…]"
		}
		name := strings.TrimRight(link, closingMarks)
		return strings.ReplaceAll(name, ".", "[.]") + link[len(name):]
	})
}

// closingMarks can follow a name in a sentence.
const closingMarks = ".,:;!?)'’”`*\""

// bareName matches a name with dots that has no scheme, path or mailbox.
var bareName = regexp.MustCompile(`^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)+[` + closingMarks + `]*$`)

// isFileName reports whether a match of linkPattern, such as Cargo.lock, cannot be a domain name. No part after a dot
// may be a top-level domain, because a reader could drop the rest.
func isFileName(match string) bool {
	if !bareName.MatchString(match) {
		return false
	}

	parts := strings.Split(strings.ToLower(strings.TrimRight(match, closingMarks)), ".")
	return !slices.ContainsFunc(parts[1:], func(part string) bool {
		_, delegated := publicsuffix.PublicSuffix("name." + part)
		reserved := slices.Contains([]string{"example", "invalid", "localhost", "test"}, part)
		return delegated || reserved || strings.ContainsAny(part, "0123456789_-")
	})
}

func replaceLinks(text string, replace func(link string) string) string {
	visible := strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Cf, r) {
			return -1
		}
		return r
	}, text)
	if !linkPattern.MatchString(visible) {
		return text // emoji and some scripts need their joiners
	}
	return linkPattern.ReplaceAllStringFunc(visible, func(match string) string {
		if isFileName(match) {
			return match
		}
		return replace(match)
	})
}

// pageExtension matches the ending of a page's file name, with which the name would look like a domain.
var pageExtension = regexp.MustCompile(`(?i)\.(s?html?|php|aspx?|jsp)($|[/?#])`)

// setPage names the page of a comment for staff. Its URL is on the owner's site, and so is a safe link unless a
// commenter has put another link into the path. A redirect then takes its place.
func (g *Handlers) setPage(e *entry, p *api.HostPage, post, comment domain.ID) {
	e.page = p.URL
	e.title = p.Title
	if p.Title != "" && !p.Unapproved {
		return
	}

	path := p.Path
	bare := pageExtension.ReplaceAllString(path, "$2")
	if withoutLinks(bare) != bare {
		path = withoutLinks(path)
		e.pagePath = path
		e.page = g.Home() + "/posts/" + post.String() + "/pages?comment=" + comment.String()
	}
	e.title = cmp.Or(titleWithoutLinks(p.Title), domain.ImportedTitle(path))
}
