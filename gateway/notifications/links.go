package notifications

import (
	"cmp"
	"regexp"
	"strings"
	"unicode"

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
	visible := strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Cf, r) {
			return -1
		}
		return r
	}, text)
	if !linkPattern.MatchString(visible) {
		return text // emoji and some scripts need their joiners
	}
	return linkPattern.ReplaceAllString(visible, "[…]")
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
		e.page = path + " " + g.Home() + "/posts/" + post.String() + "/pages?comment=" + comment.String()
	}
	e.title = cmp.Or(withoutLinks(p.Title), domain.ImportedTitle(path))
}
