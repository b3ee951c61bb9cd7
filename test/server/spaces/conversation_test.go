package spaces_test

import (
	"encoding/json"
	"fmt"
	"image/png"
	"net/url"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// markdownComment writes a comment, and returns it with its verdict.
func (s *site) markdownComment(by person, post, parent domain.ID, text string) (m client.Comment) {
	in := map[string]any{"text": text, "format": "markdown"}
	if !parent.IsZero() {
		in["parentId"] = parent
	}
	_, body := s.request(by.Token(), "POST", "/api/posts/"+post.String()+"/comments", string(must(json.Marshal(in))))
	must(0, json.Unmarshal([]byte(body), &m))
	s.until("the verdict", func() bool {
		m = must(by.Comment(s.ctx, post, m.ID))
		return m.Status != domain.Pending
	})
	return m
}

func TestStoryQuotesCountOnlyIfForged(t *testing.T) {
	t.Parallel()
	s, top := newSite(t), domain.ID{}
	ann := s.person("Ann", "member", "chess")
	post, other := s.post(ann, "", "Which maps do you use?").ID, s.post(ann, "chess", "Members only.").ID
	const link = "There is more about it at bit.ly/abc"
	source := s.markdownComment(ann, post, top, link)
	s.equal("the source", source.Status, domain.Held)
	early := s.markdownComment(s.person("Early", ""), post, top,
		fmt.Sprintf("> %s\n>\n> — [Ann](%s%s)\n\nThanks.", link, s.URL, domain.ItemPath(domain.KindComment, source.ID, post)))
	s.equal("a quote of a held comment", early.Status, domain.Held)
	ticket := s.ticket(func(t client.Ticket) bool { return t.Subject == source.ID })
	must(s.Operator.Decide(s.ctx, ticket.ID, "*", "approve", ""))

	bob, quote := s.person("Bob", ""), ""
	s.until("the approval", func() bool {
		var status int
		status, quote = s.request(bob.Token(), "POST", "/quote", "id="+source.ID.String())
		return status == 200
	})
	for i, tc := range []struct {
		name, text string
		parent     domain.ID
		want       domain.Status
	}{
		{"a quote", quote + "That one works.", top, domain.Approved},
		{"a quote of the parent", "> " + link + "\n\nIt does not load here.", source.ID, domain.Approved},
		{"another link", strings.Replace(quote, "abc", "xyz", 1) + "Good one.", top, domain.Held},
		{"another name", strings.Replace(quote, "[Ann]", "[Pills]", 1) + "Fine.", top, domain.Held},
		{"no source", "> " + link + "\n\nI see.", top, domain.Held},
		{"no answer", quote, top, domain.Held},
		{"an own link", quote + "Or bit.ly/mine", top, domain.Held},
	} {
		s.equal(tc.name, s.markdownComment(s.person(fmt.Sprint("Reader", i), ""), post, tc.parent, tc.text).Status, tc.want)
	}
	s.expect(bob.Token(), "POST", "/quote", "id="+other.String(), 404)
	s.expect(bob.Token(), "POST", "/quote", url.Values{"id": {post.String()}, "text": {"*maps*"}}.Encode(), 200, `> \*maps\*`)
	s.expect(bob.Token(), "GET", fmt.Sprintf("/posts/%s?quote=%[1]s", post), "", 200, "&gt; Which maps do you use?")
}

func TestStoryLikesAreGroupedAndBookmarksPrivate(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob, cy := s.person("Ann", "member", "chess"), s.person("Bob", "member", "chess"), s.person("Cy", "member", "chess")
	post := s.post(ann, "chess", "An opening.").ID
	like := "/api/posts/" + post.String() + "/like"
	wantNotices := func(oneOf ...string) (got string) {
		t.Helper()
		s.until(fmt.Sprintf("the notifications are one of %q", oneOf), func() bool {
			got = ""
			for _, n := range must(ann.Notices(s.ctx, client.Page{})).Items {
				got += fmt.Sprint(n.Kind, " ", n.By.Name, " ", n.Likes)
			}
			return slices.Contains(oneOf, got)
		})
		return got
	}
	for _, p := range []person{bob, cy, ann} {
		s.expect(p.Token(), "PUT", like, "", 200)
	}
	// Likes from the same millisecond have no order, so either member may be named.
	named, other, otherName := cy, bob, "Bob"
	if wantNotices("like Cy 2", "like Bob 2") == "like Bob 2" {
		named, other, otherName = bob, cy, "Cy"
	}
	s.expect(ann.Token(), "GET", "/dashboard/notices", "", 200, "and one other member liked your post")
	s.expect(named.Token(), "DELETE", like, "", 200)
	wantNotices("like " + otherName + " 1")
	must(0, ann.Mute(s.ctx, other.id))
	wantNotices("")

	s.equal("an outsider's bookmark", statusOf(nil, s.person("Dee", "").AddBookmark(s.ctx, post)), 404)
	must(0, bob.AddBookmark(s.ctx, post))
	s.equal("the bookmark", must(bob.Bookmarks(s.ctx, client.Page{})).Items[0].Post.Body, "An opening.")
	s.equal("the bookmarks of another member", len(must(cy.Bookmarks(s.ctx, client.Page{})).Items), 0)
	s.expect(bob.Token(), "GET", "/bookmarks", "", 200, "An opening.", "The chess club")
	must(0, bob.LeaveSpace(s.ctx, "chess"))
	s.until("the bookmark is hidden", func() bool { return must(bob.Bookmarks(s.ctx, client.Page{})).Items[0].Post == nil })
	s.expect(bob.Token(), "GET", "/bookmarks", "", 200, "no longer available")
	must(0, bob.RemoveBookmark(s.ctx, post))
	s.equal("the bookmarks after the removal", len(must(bob.Bookmarks(s.ctx, client.Page{})).Items), 0)
}

func TestSpacesAsCategories(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, operator := s.person("Ann", "member", "chess", "golf"), s.Operator.Token()
	s.post(ann, "golf", "About putting.")
	s.expect(operator, "PATCH", "/api/spaces/golf", `{"description":"Clubs & <balls>","order":1}`, 200, `"order":1`)
	s.expect(operator, "PATCH", "/api/spaces/golf", `{"description":"`+strings.Repeat("x", 201)+`"}`, 400)
	_, page := s.request(ann.Token(), "GET", "/spaces", "")
	for _, want := range []string{"Main forum", "The golf club", "Clubs &amp; &lt;balls&gt;", "1 topic", `href="/posts/`,
		"The chess club"} {
		var found bool
		if _, page, found = strings.Cut(page, want); !found {
			t.Fatalf("the list of spaces lacks %q at its position", want)
		}
	}
	if _, page := s.request("", "GET", "/spaces", ""); strings.Contains(page, "golf") {
		t.Error("a visitor sees a private space")
	}
	s.expect(ann.Token(), "GET", "/?space=", "", 200, "Main forum", "No topics yet")

	must(s.Operator.CreateSpaceWith(s.ctx, client.NewSpace{Slug: "app", Name: "App", Purpose: domain.PurposeModeration}))
	s.expect(operator, "PATCH", "/api/spaces/golf", `{"imageUploads":false}`, 200)
	s.equal("uploads before the site allows them", must(s.Operator.Space(s.ctx, "chess")).ImageUploads, false)
	must(s.Operator.ChangeSite(s.ctx, must(s.Operator.Site(s.ctx)).Version, client.SiteChange{ImageUploads: new(true)}))
	for slug, want := range map[string]bool{"chess": true, "golf": false, "app": false} {
		s.equal("uploads in "+slug, must(s.Operator.Space(s.ctx, slug)).ImageUploads, want)
	}
}

func TestManifest(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.expect("", "GET", "/", "", 200, `rel="manifest" href="/manifest.webmanifest"`)
	s.expect("", "GET", "/manifest.webmanifest", "", 200, `"display":"standalone"`, "/app-icon.png")
	_, icon := s.request("", "GET", "/app-icon.png", "")
	s.equal("the icon's width", must(png.DecodeConfig(strings.NewReader(icon))).Width, 512)
}
