package testserver

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
)

// Embed lets https://SPACE.example embed a space, and returns a browser on that site.
func (s *Site) Embed(space string, guests domain.GuestPolicy) *browser.Browser {
	origin := "https://" + cmp.Or(space, "default") + ".example"
	settings := domain.EmbedSettings{Origins: []string{origin}, Guests: guests}
	Must(s.In(space, s.Operator).SetEmbedSettings(s.Ctx, settings))
	return browser.New(s.T, s.URL, origin, space)
}

// WidgetToken embeds a space without guests, and signs a member in to its widget.
func (s *Site) WidgetToken(m Member, space string) string {
	s.T.Helper()
	b := s.Embed(space, domain.GuestsOff)
	access, _ := b.Tokens("code", b.Authorize(m.Email, Password))
	return access
}

// BlogOrigin is the site of a [Blog].
const BlogOrigin = "https://blog.example"

// BlogPage returns the page of a [Blog] at a path.
func BlogPage(path string) client.EmbedPage { return client.EmbedPage{URL: BlogOrigin + path} }

// A Blog is a site that embeds the public space "blog". Its clients default to that space.
type Blog struct {
	Operator *client.Client
	Visitor  *client.Client

	site *Site
}

// CreateBlog creates the space "blog", and lets [BlogOrigin] embed it.
func (s *Site) CreateBlog() Blog {
	Must(s.Operator.CreateSpace(s.Ctx, "blog", "Blog"))
	s.MakePublic("blog")

	b := Blog{Operator: s.In("blog", s.Operator), Visitor: s.Client("", "blog"), site: s}
	Must(b.Operator.SetEmbedSettings(s.Ctx, domain.EmbedSettings{Origins: []string{"Blog.example/any/page"}}))
	return b
}

// For returns the same blog for a subtest; see [Site.For].
func (b Blog) For(tb testing.TB) Blog {
	b.site = b.site.For(tb)
	return b
}

// Thread returns a page's thread as a reader sees it.
func (b Blog) Thread(reader Caller, page client.EmbedPage) client.EmbedThread {
	return Must(b.site.In("blog", reader).EmbedThread(b.site.Ctx, page, client.Page{}))
}

// Comment is [Blog.Send] for a plain text.
func (b Blog) Comment(by Caller, page client.EmbedPage, text string) client.Comment {
	b.site.T.Helper()
	return b.Send(by, client.NewEmbedComment{EmbedPage: page, Text: text})
}

// Send writes a comment, and returns it as the page shows it to its author, with the rules' decision.
func (b Blog) Send(by Caller, comment client.NewEmbedComment) client.Comment {
	s := b.site
	s.T.Helper()
	id := Must(s.In("blog", by).CommentOnPage(s.Ctx, comment)).ID
	thread := b.Thread(by, comment.EmbedPage)

	var shown client.Comment
	published := 0
	for _, row := range thread.Rows {
		if row.Comment == nil {
			continue
		}
		if row.Comment.ID == id {
			shown = *row.Comment
		}
		if row.Comment.Status == domain.Approved {
			published++
		}
	}

	if shown.Status <= domain.Pending {
		s.T.Fatalf("the thread lacks the decided comment: %+v", shown)
	}
	assert.Equal(s.T, "the comment count", int(thread.Thread.CommentCount), published)
	return shown
}

// Texts returns the comments that a visitor sees on a page, with a ">" for each level of nesting. A comment that is
// hidden while the page is read is a placeholder in that response.
func (b Blog) Texts(page client.EmbedPage) []string {
	var texts []string
	for _, row := range b.Thread(b.Visitor, page).Rows {
		text := "[placeholder]"
		if row.Comment != nil {
			text = row.Comment.Text
		}
		texts = append(texts, strings.Repeat(">", row.Depth)+text)
	}
	return texts
}

// WantTexts checks the result of [Blog.Texts].
func (b Blog) WantTexts(page client.EmbedPage, want ...string) {
	b.site.T.Helper()
	assert.Equal(b.site.T, fmt.Sprintf("the comments on %+v", page), b.Texts(page), want)
}
