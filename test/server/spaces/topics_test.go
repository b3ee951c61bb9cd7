package spaces_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

func (s *site) topics(c *client.Client) (all []string) {
	for page, more := (client.Page{Limit: 2}), true; more; more = page.Cursor != "" {
		list := must(c.Topics(s.ctx, page))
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
	s := newSite(t)
	must(s.Operator.ChangeSpace(s.ctx, "golf", domain.SpaceChange{Public: new(true)}))
	ada, moe := s.person("ada", "member", "chess"), s.person("moe", "moderator", "chess")
	s.post(ada, "", "Opening hours")
	s.post(ada, "golf", "Opening shots")
	s.post(ada, "chess", "Opening moves")
	s.post(ada, "chess", "Held in chess: "+shortened)
	s.post(ada, "golf", "Held in golf: "+shortened)

	public := []string{"Opening shots", "Opening hours"}
	chess := []string{"Held in chess: " + shortened, "Opening moves"}
	for _, tc := range []struct {
		name   string
		caller *client.Client
		topics []string
		hits   int
	}{
		{"visitor", s.as("", ""), public, 2},
		{"stranger", s.person("sam", "").Client, public, 2},
		{"moderator of chess", moe.Client, append(chess, public...), 3},
		{"key of chess", s.as(s.key("chess", "read").Key, ""), chess[1:], 1},
	} {
		s.equal(tc.name, s.topics(tc.caller), tc.topics)
		s.equal(tc.name+" finds", len(must(tc.caller.SearchAllSpaces(s.ctx, "opening", client.Page{})).Items), tc.hits)
	}
	s.equal("one space", s.topics(s.as(moe.Token(), "chess")), chess)
	s.equal("the default search", len(must(moe.Search(s.ctx, "opening", client.Page{})).Items), 1)
	_, held := s.request(moe.Token(), "GET", "/api/search?spaces=all&status=held&q=held", "")
	if !strings.Contains(held, "Held in chess") || strings.Contains(held, "Held in golf") {
		t.Errorf("the moderator of chess finds %s", held)
	}
	for path, want := range map[string]int{"/api/search?spaces=all&status=held&q=held": 403,
		"/api/search?spaces=some&q=a": 400, "/api/search?spaces=all&space=golf&q=a": 400, "/api/topics?sort=top": 400,
		"/api/topics?space=chess": 404} {
		status, _ := s.request("", "GET", path, "")
		s.equal(path, status, want)
	}
	must(s.Operator.ChangeSpace(s.ctx, "golf", domain.SpaceChange{Public: new(false)}))
	s.equal("after golf became private", s.topics(s.as("", "")), public[1:])
}

func TestCommentTreeAndReadMarkers(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob := s.person("ada", "member", "chess"), s.person("bob", "member", "chess")
	post := s.post(ada, "chess", "Opening moves").ID
	first := must(ada.CreateComment(s.ctx, "", post, domain.ID{}, "Try the Sicilian."))
	// Comments of the same millisecond are in random order.
	s.until("the clock has advanced", func() bool { return time.Since(first.CreatedAt) > 2*time.Millisecond })
	second := must(ada.CreateComment(s.ctx, "", post, domain.ID{}, "Or the French."))
	reply := must(ada.CreateComment(s.ctx, "", post, first.ID, "The Najdorf, to be precise."))
	s.equal("comments", must(bob.CommentTree(s.ctx, post, client.Page{})).Post.CommentCount, 3)
	deleted := must(ada.DeleteComment(s.ctx, post, first.ID, "*"))

	tree := must(bob.CommentTree(s.ctx, post, client.Page{Limit: 1, Position: deleted.Position}))
	if len(tree.Rows) != 2 || tree.Rows[0].Placeholder.ID != first.ID || tree.Rows[1].Comment.ID != reply.ID {
		t.Fatalf("want the reply below a placeholder: %+v", tree.Rows)
	}
	next := must(bob.CommentTree(s.ctx, post, client.Page{Cursor: tree.Next}))
	linked := must(bob.CommentTreeAt(s.ctx, post, second.ID, client.Page{Limit: 1}))
	s.equal("next page and permalink", []domain.ID{next.Rows[0].Comment.ID, linked.Rows[0].Comment.ID},
		[]domain.ID{second.ID, second.ID})
	s.equal("another viewer's cursor", statusOf(ada.CommentTree(s.ctx, post, client.Page{Cursor: tree.Next})), 400)
	status, _ := s.request(bob.Token(), "GET", "/api/feed/"+post.String()+"/tree?branch="+post.String(), "")
	s.equal("an unknown branch", status, 404)

	s.equal("unread", []any{tree.Unread.New, tree.Unread.Comments}, []any{true, 2})
	page := must(bob.MarkTreeRead(s.ctx, &tree))
	s.equal("after one page", must(bob.Topics(s.ctx, client.Page{Position: page.Position})).Items[0].Unread,
		domain.UnreadState{Comments: 1, First: second.ID})
	read := must(bob.MarkThreadRead(s.ctx, post, tree.ReadUpTo))
	s.equal("after reading", must(bob.Topics(s.ctx, client.Page{Position: read.Position})).Items[0].Unread,
		domain.UnreadState{})
	s.equal("exported", strings.Contains(string(must(bob.Export(s.ctx))),
		`"readMarkers":[{"postId":"`+post.String()), true)
}
