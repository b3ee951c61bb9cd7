package content_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/widgetauth"
)

const (
	blog = "https://blog.example"
	// heldText has a link shortener, which the built-in rules hold.
	heldText = "There is more about it at bit.ly/abc"
)

// embedSite is a server with the public space "blog", which allows the origin [blog].
type embedSite struct {
	*testserver.Site
	t                 *testing.T
	ctx               context.Context
	operator, visitor *client.Client
}

func newEmbedSite(t *testing.T) *embedSite {
	s := &embedSite{Site: testserver.Start(t), t: t, ctx: t.Context()}
	s.operator, s.visitor = s.Client(s.Operator.Token(), "blog"), s.Client("", "blog")
	must(s.Operator.CreateSpace(s.ctx, "blog", "Blog"))
	must(s.Operator.ChangeSpace(s.ctx, "blog", domain.SpaceChange{Public: new(true)}))
	must(s.operator.SetEmbedSettings(s.ctx, domain.EmbedSettings{Origins: []string{"Blog.example/any/page"}}))
	return s
}

func must[T any](v T, err error) T { return testserver.Must(v, err) }

func statusOf(_ any, err error) int {
	if e, ok := errors.AsType[*client.Error](err); ok {
		return e.Status
	}
	return must(0, err)
}

func at(path string) client.EmbedPage { return client.EmbedPage{URL: blog + path} }

func (s *embedSite) member(name string) *client.Client {
	return s.Member(s.t, name, "blog").Client
}

func (s *embedSite) comment(by *client.Client, page client.EmbedPage, text string) client.Comment {
	s.t.Helper()
	return s.send(by, client.NewEmbedComment{EmbedPage: page, Text: text})
}

// send returns a comment when it is decided, and its page shows that to its author.
func (s *embedSite) send(by *client.Client, in client.NewEmbedComment) (m client.Comment) {
	s.t.Helper()
	id := must(by.CommentOnPage(s.ctx, in)).ID
	thread, published := s.thread(by, in.EmbedPage), 0
	for _, row := range thread.Rows {
		if row.Comment == nil {
			continue
		}
		if row.Comment.ID == id {
			m = *row.Comment
		}
		if row.Comment.Status == domain.Approved {
			published++
		}
	}
	if m.Status <= domain.Pending {
		s.t.Fatalf("the thread lacks the decided comment: %+v", m)
	}
	s.equal("the comment count", thread.Thread.CommentCount, published)
	return m
}

func (s *embedSite) thread(by *client.Client, page client.EmbedPage) client.EmbedThread {
	return must(by.EmbedThread(s.ctx, page, client.Page{}))
}

// texts returns the comments that a visitor sees on a page, with a ">" for each level of nesting. A comment that is
// hidden while the page is read is a placeholder in that response.
func (s *embedSite) texts(page client.EmbedPage) (texts []string) {
	for _, row := range s.thread(s.visitor, page).Rows {
		text := "[placeholder]"
		if row.Comment != nil {
			text = row.Comment.Text
		}
		texts = append(texts, strings.Repeat(">", row.Depth)+text)
	}
	return texts
}

func (s *embedSite) shows(page client.EmbedPage, want ...string) {
	s.t.Helper()
	s.equal(fmt.Sprintf("the comments on %+v", page), s.texts(page), want)
}

// request sends a form, and follows no redirect. headers are pairs of names and values.
func (s *embedSite) request(by *client.Client, method, path, form string, headers ...string) widgetauth.Response {
	headers = append([]string{"Content-Type", "application/x-www-form-urlencoded"}, headers...)
	return s.Do(s.t, by.Token(), method, path, form, headers...)
}

func (s *embedSite) equal(what string, got, want any) {
	s.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		s.t.Errorf("%s: %v, want %v", what, got, want)
	}
}

func (s *embedSite) contains(text string, parts ...string) {
	s.t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			s.t.Errorf("%q is missing from %s", part, text)
		}
	}
}
