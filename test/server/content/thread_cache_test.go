package content_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// TestCachedCommentsFollowChangesAndViewers reads a thread before every change, so that each version is in the cache.
func TestCachedCommentsFollowChangesAndViewers(t *testing.T) {
	t.Parallel()
	s, ctx := testserver.Start(t), t.Context()
	check := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	const password = "a long enough password"
	author, err := client.New(s.URL, client.Options{})
	check(nil, err)
	check(author.SignUp(ctx, "ada@example.org", password, "Ada"))
	check(nil, author.SignIn(ctx, "ada@example.org", password))
	post, err := s.Operator.CreatePost(ctx, "", "Gardens", "What grows in the shade?")
	check(nil, err)
	shows := func(token, want, gone string) {
		t.Helper()
		_, body := page(t, token, "GET", s.URL+"/posts/"+post.ID.String())
		if !strings.Contains(body, want) || strings.Contains(body, gone) {
			t.Fatalf("want %q and no %q in\n%s", want, gone, body)
		}
	}
	shows("", "What grows", "Ferns")
	comment, err := author.CreateComment(ctx, "", post.ID, domain.ID{}, "Ferns do <b>well</b> there.")
	check(nil, err)
	controls := "/comments/" + comment.ID.String() + "/delete\">"

	shows("", "Ferns do &lt;b&gt;well", "<b>")
	shows(author.Token(), controls+"Delete", controls+"Remove")
	shows(s.Operator.Token(), controls+"Remove", controls+"Delete")
	shows("", "Ferns", controls)

	check(author.EditComment(ctx, post.ID, comment.ID, "*", "Hostas do well there."))
	shows("", "Hostas", "Ferns")
	check(author.SetName(ctx, "Grace"))
	shows("", ">Grace<", ">Ada<")
	check(s.Operator.RemoveComment(ctx, post.ID, comment.ID, "*", "Off topic."))
	shows("", "What grows", "Hostas")

	check(author.CreateComment(ctx, "", post.ID, domain.ID{}, "Mosses thrive as well."))
	shows("", "Mosses", "Hostas")
	check(nil, author.RemoveMe(ctx, password))
	shows("", "What grows", ">Grace<")
}
