package forum_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func postTitles(l client.List[client.Post], err error) (all []string) {
	for _, p := range must(l, err).Items {
		all = append(all, p.Title)
	}
	return all
}

// Each space has its own feed, search and statistics, and only members can read a private space.
func TestStoryDiscussions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	bob := s.MemberOf("bob", "member", "chess")
	first := s.Post(ada, "", "Opening hours")
	golf := s.Post(ada, "golf", "Opening shots")
	old := s.Post(ada, "chess", "Opening moves")
	s.Post(bob, "chess", "Endgames")
	chess := s.In("chess", bob)
	visitor := s.Client("", "")
	reply := must(bob.CreateComment(s.Ctx, "", old.ID, domain.ID{}, "Try the Sicilian."))

	assert.Equal(t, "Ada's notifications", len(must(ada.Notices(s.Ctx, client.Page{})).Items), 1)

	assert.Equal(t, "spaces", []string{first.Space, golf.Space, reply.Space}, []string{"", "golf", "chess"})
	assert.Equal(t, "newest", postTitles(chess.Feed(s.Ctx, client.Page{})), []string{"Endgames", "Opening moves"})
	assert.Equal(t, "active", postTitles(chess.Feed(s.Ctx, client.Page{Active: true})),
		[]string{"Opening moves", "Endgames"})

	next := must(chess.Feed(s.Ctx, client.Page{Limit: 1})).Next
	assert.Equal(t, "second page", postTitles(chess.Feed(s.Ctx, client.Page{Cursor: next})), []string{"Opening moves"})
	for c, want := range map[*client.Client]string{visitor: "Opening hours", chess: "Opening moves"} {
		assert.Equal(t, "by author", postTitles(c.Feed(s.Ctx, client.Page{Author: ada.ID})), []string{want})
		assert.Equal(t, "by ids",
			postTitles(c.Feed(s.Ctx, client.Page{IDs: []domain.ID{first.ID, golf.ID, old.ID}})), []string{want})
		for _, text := range []string{"open", "ada"} {
			if hits := must(c.Search(s.Ctx, text, client.Page{})).Items; len(hits) != 1 || hits[0].Post.Title != want {
				t.Errorf("%s finds %+v, want %s", text, hits, want)
			}
		}
	}

	assert.Equal(t, "the default space's feed", postTitles(bob.Feed(s.Ctx, client.Page{})), []string{"Opening hours"})
	assert.Equal(t, "a comment by another post", testserver.StatusOf(visitor.Comment(s.Ctx, first.ID, reply.ID)), 404)
	assert.Equal(t, "a report from outside",
		testserver.StatusOf(bob.Report(s.Ctx, domain.KindPost, golf.ID, "Why?")), 404)

	for space, want := range map[string]int{"": 4, "chess": 2, "golf": 1} {
		posts := 0
		for _, p := range must(s.In(space, s.Operator).Statistics(s.Ctx, "day")).Periods {
			posts += int(p.Posts)
		}
		assert.Equal(t, "posts counted in "+space, posts, want)
	}

	must(0, ada.LeaveSpace(s.Ctx, "chess"))
	assert.Contains(t, "their export", string(must(ada.Export(s.Ctx))), `"spaces":{"golf":"member"}`)
	assert.Equal(t, "a former member reads", testserver.StatusOf(ada.Thread(s.Ctx, old.ID, client.Page{})), 404)
	assert.Equal(t, "their notifications", len(must(ada.Notices(s.Ctx, client.Page{})).Items), 0)
	assert.Equal(t, "they delete another's", testserver.StatusOf(ada.DeleteComment(s.Ctx, old.ID, reply.ID, "*")), 404)
	assert.Equal(t, "an outsider deletes", testserver.StatusOf(bob.DeletePost(s.Ctx, golf.ID, "*")), 404)
	assert.Equal(t, "they delete their own", testserver.StatusOf(ada.DeletePost(s.Ctx, old.ID, "*")), 200)

	s.MakePublic("golf")
	assert.Equal(t, "a public feed", postTitles(s.Client("", "golf").Feed(s.Ctx, client.Page{})),
		[]string{"Opening shots"})
	assert.Equal(t, "public spaces", len(must(visitor.Spaces(s.Ctx))), 1)
	assert.Equal(t, "a guest comments",
		testserver.StatusOf(bob.CreateComment(s.Ctx, "", golf.ID, domain.ID{}, "Fore!")), 200)
}

func TestNewPostHasASpacePicker(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess")
	bob := s.Member("bob")

	s.Get(ada.Token(), "/new").Want(200, `<option value="chess">The chess club`).Lacks(`value="golf"`)
	s.Get(ada.Token(), "/new?space=chess").Want(200).Lacks(`id="f-space"`)
	s.Get(bob.Token(), "/new").Want(200).Lacks(`id="f-space"`)

	s.Do(ada.Token(), "POST", "/new", "space=chess&title=&body=My+text").Want(400, `value="chess" selected`, "My text")
	s.Do(ada.Token(), "POST", "/new", "space=golf&title=Hello&body=My+text").Want(400, "Space not found", "My text")
	s.Do(ada.Token(), "POST", "/new", "space=chess&title=Hello&body=My+text").WantRedirect()
	assert.Equal(t, "the space's topics", titlesOf(s.In("chess", ada).Topics(s.Ctx, client.Page{})), []string{"Hello"})

	s.Do(s.Operator.Token(), "PATCH", "/api/site", `{"staffThreads":true}`).Want(200)
	s.Until("only the space is offered", func() bool {
		return !strings.Contains(s.Get(ada.Token(), "/new").Want(200).Body, `<option value="">`)
	})
	s.Get(ada.Token(), "/").Want(200, `href="/new"`)
	s.Get(bob.Token(), "/").Want(200).Lacks(`href="/new"`)
	s.Get(bob.Token(), "/new").Want(403)
}
