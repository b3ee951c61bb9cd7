package edge

import (
	"context"
	"slices"
	"strings"

	"github.com/valyala/fasthttp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/pages/pageurl"
)

// IsUntitled reports whether a page's thread still has the title that was made from its site or its URL.
func IsUntitled(post *domain.Post) bool {
	if !post.Embedded || !post.EditedAt.IsZero() {
		return false
	}
	p, err := pageurl.Parse(post.Body)
	return err == nil && (post.Title == domain.ImportedTitle(p.Site) || post.Title == TitleFromURL(p))
}

// IsTitleCleared reports whether staff have removed a page's title. The titles that commenters have sent or still send
// are then ignored.
func IsTitleCleared(post *domain.Post) bool { return post.Embedded && post.TitledBy == post.ID }

// IsPathWithheld reports whether the body of a page's thread has only the origin, because the URL is not approved.
func IsPathWithheld(post *domain.Post) bool {
	if !post.Embedded {
		return false
	}
	p, err := pageurl.Parse(post.Body)
	return err == nil && post.Body == p.Origin
}

// TitleFromURL returns the title for a page that has none.
func TitleFromURL(p pageurl.Page) string { return domain.ImportedTitle(p.Site + ReadablePath(p)) }

// ReadablePath undoes the percent-encoding of a path and query, so that it cannot hide words from rules and moderators.
func ReadablePath(p pageurl.Page) string {
	decoded := fasthttp.AppendUnquotedArg(nil, []byte(p.Target)) // unlike net/url, it tolerates malformed escapes
	return domain.ImportedText(strings.ToValidUTF8(string(decoded), " "))
}

// A hostPage is the page that embeds a thread.
type hostPage struct {
	pageurl.Page
	post     domain.Post // the thread's root
	approved bool        // readers may see the URL
}

// hostPageOf finds the page of a post's thread on one of its space's sites. If the page has moved, that is the one that
// was linked last. Callers have a fallback, so an error counts as no page.
func (g *Edge) hostPageOf(ctx context.Context, post domain.ID) (p hostPage, found bool) {
	root := g.Services.Pages.MergedInto(post)
	var links []domain.PageLink
	for _, thread := range slices.Compact([]domain.ID{post, root}) {
		more, _ := g.Services.Pages.PageLinksTo(ctx, thread)
		links = append(links, more...)
	}
	if len(links) == 0 {
		return p, false
	}

	var err error
	if p.post, err = g.Services.Posts.Post(ctx, root); err != nil {
		return p, false
	}

	published, hasURL := g.pageOnSite(ctx, p.post.Space, p.post.Body)
	pathWithheld := IsPathWithheld(&p.post)
	for _, link := range slices.Backward(links) {
		p.Page, found = g.pageOnSite(ctx, p.post.Space, link.URL)
		if !found {
			continue
		}

		p.approved = link.Trusted || !pathWithheld
		if p.post.Embedded && !link.Trusted && hasURL && !pathWithheld {
			p.Page = published // the link has the first commenter's URL, even if that comment was spam
		}
		return p, true
	}
	return p, false
}

// pageOnSite parses a URL, and reports whether it is on one of a space's sites.
func (g *Edge) pageOnSite(ctx context.Context, slug, url string) (pageurl.Page, bool) {
	page, err := pageurl.Parse(url)
	if err != nil {
		return page, false
	}
	if slug == domain.FirstSpace {
		return page.On(g.EmbedSettings(nil).Origins)
	}
	space, _ := g.Services.Spaces.Space(ctx, slug)
	return page.On(space.Embed.Origins)
}

// HostPageForStaff describes the page on which a comment was written, including what nobody has approved yet. A zero
// comment selects the thread as a whole. The result is nil if no page embeds the thread.
func (g *Edge) HostPageForStaff(ctx context.Context, post, comment domain.ID) *api.HostPage {
	p, found := g.hostPageOf(ctx, post)
	if !found {
		return nil
	}

	out := &api.HostPage{Unapproved: !p.approved}
	if !IsUntitled(&p.post) {
		public, _ := p.post.Public()
		out.Title = public.Title
	} else if title, page, ok := g.reportedPage(ctx, &p.post, comment); ok {
		p.Page = page
		out.Unapproved = true
		if !IsTitleCleared(&p.post) {
			out.Title = title
			out.Proposed = true
		}
	}

	out.Path = ReadablePath(p.Page)
	out.URL = p.URL()
	if !comment.IsZero() {
		out.URL = p.CommentURL(comment.String())
	}
	return out
}

// reportedPage returns the [domain.ReportedPage] of a comment on a post.
func (g *Edge) reportedPage(ctx context.Context, post *domain.Post, comment domain.ID) (string, pageurl.Page, bool) {
	if comment.IsZero() {
		return "", pageurl.Page{}, false
	}
	m, err := g.Services.Comments.Comment(ctx, comment)
	if err != nil || m.Page == nil || m.Post != post.ID {
		return "", pageurl.Page{}, false
	}

	page, ok := g.pageOnSite(ctx, post.Space, m.Page.URL)
	return m.Page.Title, page, ok
}

// HostPageURL returns the link to a comment on the page that embeds its thread, or "" if there is none that the reader
// may see. While the page's URL is not approved, readers get only the one at which they have commented themselves.
func (g *Edge) HostPageURL(ctx context.Context, m *domain.Comment, reader domain.ID) string {
	p, found := g.hostPageOf(ctx, m.Post)
	if !found {
		return ""
	}
	if p.approved {
		return p.CommentURL(m.ID.String())
	}

	own := m.ID
	if reader == m.Answers {
		own = m.Parent
	} else if reader != m.Author.ID {
		return ""
	}
	if _, page, ok := g.reportedPage(ctx, &p.post, own); ok {
		return page.CommentURL(m.ID.String())
	}
	return ""
}
