package forum_test

import (
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func allTopics(s *testserver.Site, c *client.Client) (all []string) {
	for page, more := (client.Page{Limit: 2}), true; more; more = page.Cursor != "" {
		list := must(c.Topics(s.Ctx, page))
		for _, topic := range list.Items {
			all = append(all, topic.Post.Title)
		}
		page.Cursor = list.Next
	}
	return all
}

// The topic list and search cover exactly the spaces that the caller can read, with the caller's role in each.
func TestStoryTopicsAndSearchAcrossSpaces(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	s.MakePublic("golf")
	ada := s.MemberOf("ada", "member", "chess")
	moe := s.MemberOf("moe", "moderator", "chess")
	s.Post(ada, "", "Opening hours")
	s.Post(ada, "golf", "Opening shots")
	s.Post(ada, "chess", "Opening moves")
	s.Post(ada, "chess", "Held in chess: "+testserver.HeldText)
	s.Post(ada, "golf", "Held in golf: "+testserver.HeldText)

	public := []string{"Opening shots", "Opening hours"}
	chess := []string{"Held in chess: " + testserver.HeldText, "Opening moves"}
	for _, tc := range []struct {
		name   string
		caller *client.Client
		topics []string
		hits   int
	}{
		{"visitor", s.Client("", ""), public, 2},
		{"stranger", s.Member("sam").Client, public, 2},
		{"moderator of chess", moe.Client, append(chess, public...), 3},
		{"key of chess", s.Client(s.Key("chess", "read").Key, ""), chess[1:], 1},
	} {
		assert.Equal(t, tc.name, allTopics(s, tc.caller), tc.topics)
		assert.Equal(t, tc.name+" finds",
			len(must(tc.caller.SearchAllSpaces(s.Ctx, "opening", client.Page{})).Items), tc.hits)
	}

	assert.Equal(t, "one space", allTopics(s, s.In("chess", moe)), chess)
	assert.Equal(t, "the default search", len(must(moe.Search(s.Ctx, "opening", client.Page{})).Items), 1)
	s.Get(moe.Token(), "/api/search?spaces=all&status=held&q=held").Want(200, "Held in chess").Lacks("Held in golf")
	for path, want := range map[string]int{
		"/api/search?spaces=all&status=held&q=held": 403,
		"/api/search?spaces=some&q=a":               400,
		"/api/search?spaces=all&space=golf&q=a":     400,
		"/api/topics?sort=top":                      400,
		"/api/topics?space=chess":                   404,
	} {
		assert.Equal(t, path, s.Get("", path).Status, want)
	}

	must(s.Operator.ChangeSpace(s.Ctx, "golf", domain.SpaceChange{Public: new(false)}))
	assert.Equal(t, "after golf became private", allTopics(s, s.Client("", "")), public[1:])
}

func TestCommentTreeAndReadMarkers(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	bob := s.MemberOf("bob", "member", "chess")
	post := s.Post(ada, "chess", "Opening moves").ID
	first := must(ada.CreateComment(s.Ctx, "", post, domain.ID{}, "Try the Sicilian."))

	// Comments of the same millisecond are in random order.
	s.Until("the clock has advanced", func() bool { return time.Since(first.CreatedAt) > 2*time.Millisecond })
	second := must(ada.CreateComment(s.Ctx, "", post, domain.ID{}, "Or the French."))
	reply := must(ada.CreateComment(s.Ctx, "", post, first.ID, "The Najdorf, to be precise."))
	assert.Equal(t, "comments", must(bob.CommentTree(s.Ctx, post, client.Page{})).Post.CommentCount, 3)
	deleted := must(ada.DeleteComment(s.Ctx, post, first.ID, "*"))

	tree := must(bob.CommentTree(s.Ctx, post, client.Page{Limit: 1, Position: deleted.Position}))
	if len(tree.Rows) != 2 || tree.Rows[0].Placeholder.ID != first.ID || tree.Rows[1].Comment.ID != reply.ID {
		t.Fatalf("want the reply below a placeholder: %+v", tree.Rows)
	}

	next := must(bob.CommentTree(s.Ctx, post, client.Page{Cursor: tree.Next}))
	linked := must(bob.CommentTreeAt(s.Ctx, post, second.ID, client.Page{Limit: 1}))
	assert.Equal(t, "next page and permalink", []domain.ID{next.Rows[0].Comment.ID, linked.Rows[0].Comment.ID},
		[]domain.ID{second.ID, second.ID})
	assert.Equal(t, "another viewer's cursor",
		testserver.StatusOf(ada.CommentTree(s.Ctx, post, client.Page{Cursor: tree.Next})), 400)
	assert.Equal(t, "an unknown branch",
		s.Get(bob.Token(), "/api/feed/"+post.String()+"/tree?branch="+post.String()).Status, 404)

	assert.Equal(t, "the topic is new", tree.Unread.New, true)
	assert.Equal(t, "unread comments", tree.Unread.Comments, 2)
	page := must(bob.MarkTreeRead(s.Ctx, &tree))
	assert.Equal(t, "after one page", must(bob.Topics(s.Ctx, client.Page{Position: page.Position})).Items[0].Unread,
		domain.UnreadState{Comments: 1, First: second.ID})

	read := must(bob.MarkThreadRead(s.Ctx, post, tree.ReadUpTo))
	assert.Equal(t, "after reading",
		must(bob.Topics(s.Ctx, client.Page{Position: read.Position})).Items[0].Unread, domain.UnreadState{})
	assert.Contains(t, "exported", string(must(bob.Export(s.Ctx))), `"readMarkers":[{"postId":"`+post.String())
}
