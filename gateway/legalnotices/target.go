package legalnotices

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
)

// A location is what a URL names on this server. kind is empty if it names nothing.
type location struct{ kind, name string }

var (
	// commentLink matches the links to a comment in a thread and in the widget, on any host.
	commentLink = regexp.MustCompile(`(?:[?&](?:ticketing-)?comment=|#[\w-]*-|/comments/)([0-9a-z]{26})\b`)
	pagePath    = regexp.MustCompile(`^(?:/api)?/(posts|people|u|images)/([^/]+)`)
)

// locate parses a URL without fetching it. IDs are unique, but a handle counts only on one of the given hosts.
func locate(link string, hosts ...string) location {
	link = strings.TrimRight(link, `.,;:!?)>]"'”`) // of the sentence around the link
	if m := commentLink.FindStringSubmatch(link); m != nil {
		return location{"comments", m[1]}
	}
	if !strings.Contains(link, "://") && !strings.HasPrefix(link, "/") {
		link = "//" + link // some browsers hide the scheme
	}
	u, err := url.Parse(link)
	if err != nil {
		return location{}
	}
	m := pagePath.FindStringSubmatch(u.Path)
	foreign := u.Host != "" && !slices.Contains(hosts, strings.ToLower(u.Host))
	if m == nil || (m[1] == "u" && foreign) {
		return location{}
	}
	return location{m[1], m[2]}
}

// resolve finds the content at a URL without checking access. The caller must not reveal the result to a sender.
func (g *Handlers) resolve(c *edge.Call, link string) (t domain.NoticeTarget, err error) {
	_, home, _ := strings.Cut(g.Home(), "://")
	at := locate(link, home, string(c.Host()))
	id, malformed := domain.ParseID(at.name)
	switch {
	case at.kind == "u":
		t, err = profileTarget(g.Services.Profiles.UserByHandle(c.Context(), at.name))
	case malformed != nil:
	case at.kind == "posts":
		t, err = g.itemTarget(c, domain.KindPost, id)
	case at.kind == "comments":
		t, err = g.itemTarget(c, domain.KindComment, id)
	case at.kind == "people":
		t, err = g.itemTarget(c, 0, id)
	case at.kind == "images":
		var image domain.ImageUpload
		if image, err = g.Services.Images.ImageUpload(c.Context(), id); image.Use.Profile {
			t, err = g.itemTarget(c, 0, image.Owner)
		} else if image.Use.Kind.Judged() {
			t, err = g.itemTarget(c, image.Use.Kind, image.Use.Subject)
		}
	}
	if unlessMissing(err) == nil && t.Author.IsZero() && t.Space == domain.FirstSpace {
		t.Space, err = g.spaceOfPage(c, link)
	}
	return t, unlessMissing(err)
}

// UnattachedTarget returns the content that the notice in an unattached ticket links to, such as a held comment.
// The result is zero if there is none, or if the caller does not moderate it.
func UnattachedTarget(w *web.Web, c *edge.Call, tc *domain.TicketCase) (none domain.NoticeTarget, _ error) {
	t := &tc.Ticket
	if !t.Unattached || t.Author.IsZero() || len(tc.Notices) == 0 {
		return none, nil
	}

	g := Handlers{Web: w}
	target, err := g.resolve(c, tc.Notices[0].Details.URL)
	if err != nil || target.Author != t.Author {
		return none, err
	}

	who, denied := c.In(target.Space)
	if denied != nil || !who.Principal().Moderates(target.Space) {
		return none, nil
	}
	return target, nil
}

func unlessMissing(err error) error {
	if domain.KindOf(err) == domain.NotFound {
		return nil
	}
	return domain.Wrap("legalnotices.resolve", err)
}

func profileTarget(u domain.User, err error) (domain.NoticeTarget, error) {
	if err != nil || u.Removed {
		return domain.NoticeTarget{}, err
	}
	return domain.NoticeTarget{Found: true, Author: u.ID, Reported: u.PublicFields().AsReported(0)}, nil
}

// itemTarget reads a post, a comment or, without a kind, a profile. Content that was never published is not Found,
// because keeping it in a ticket would publish it.
func (g *Handlers) itemTarget(c *edge.Call, kind domain.ItemKind, id domain.ID) (domain.NoticeTarget, error) {
	t := domain.NoticeTarget{Item: kind, Subject: id}
	switch kind {
	case domain.KindPost:
		p, err := g.Services.Posts.Post(c.Context(), id)
		shown, ok := p.Public()
		t.Author = p.Author.ID
		t.Space = p.Space
		t.Rev = shown.Rev
		t.Found = ok && !p.Deleted && err == nil
		t.Reported = markdown.ReadableFields(shown.Format, shown.PublicFields()).AsReported(t.Rev)
		if err == nil && !p.Deleted {
			g.findRemoved(&t, &p.Content)
		}
		return t, err
	case domain.KindComment:
		m, err := g.Services.Comments.Comment(c.Context(), id)
		shown, ok := m.Public()
		t.Author = m.Author.ID
		t.Space = m.Space
		t.Rev = shown.Rev
		t.Post = m.Post
		exists := !m.Deleted && err == nil && c.ThreadStatus(m.Post) != api.ThreadDeleted
		t.Found = ok && exists
		t.Reported = markdown.ReadableFields(shown.Format, shown.PublicFields()).AsReported(t.Rev)
		if exists {
			g.findRemoved(&t, &m.Content)
		}
		return t, err
	}
	return profileTarget(g.Services.Users.User(c.Context(), id))
}

// findRemoved attaches a target to content that was removed after its publication, so that the sender is told of the
// removal and of a later restore. A node of an earlier release would publish it when the ticket is closed.
func (g *Handlers) findRemoved(t *domain.NoticeTarget, item *domain.Content) {
	if !t.Found && item.Removed && item.Status == domain.Rejected && g.HasFormat(domain.Format12) {
		t.Found = true
		t.Rev = item.Rev
		t.Reported = nil
	}
}

// knowsAuthor reports whether a target's Author is the person who wrote it. An embedded or imported thread can stand
// for a page on another site, and then belongs to a placeholder account.
func (g *Handlers) knowsAuthor(c *edge.Call, t *domain.NoticeTarget) bool {
	if t.Author.IsZero() || t.Item != domain.KindPost {
		return !t.Author.IsZero()
	}

	p, err := g.Services.Posts.Post(c.Context(), t.Subject)
	return err == nil && !p.Embedded && !p.ID.Timeless()
}

// isPrivate reports whether a signed-out reader may be unable to see a target.
func (g *Handlers) isPrivate(c *edge.Call, t *domain.NoticeTarget) bool {
	if g.Private() || t.Subject.IsZero() || (t.Item == domain.KindComment && c.ThreadStatus(t.Post) != "") {
		return true
	} else if t.Space == domain.FirstSpace {
		return false
	}
	space, err := g.Services.Spaces.Space(c.Context(), t.Space)
	return err != nil || !space.Public
}
