package review_test

import (
	"fmt"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestDecisions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, bob, mia := s.Member("ann"), s.Member("bob"), s.Moderator("mia")
	post := s.Post(ann, "", "One")
	comment := s.Comment(ann, post.ID, "A remark.")

	type decision struct{ Status, AuthorName string }
	for _, id := range []domain.ID{post.ID, comment.ID} {
		path := "/api/decisions?subject=" + id.String()
		for _, reader := range []testserver.Member{ann, mia} {
			var list client.List[decision]
			s.Get(reader.Token(), path).Want(200).Decode(&list)
			assert.Equal(t, "the decisions", list.Items, []decision{{"approved", "ann"}})
		}
		s.Get(bob.Token(), path).Want(404)
	}

	s.Get(mia.Token(), "/api/decisions?kind=post&subject="+comment.ID.String()).Want(404)
	s.Get(mia.Token(), "/api/decisions?kind=user&subject="+comment.ID.String()).Want(400)
	s.Get(mia.Token(), "/api/decisions?subject=x").Want(400)
	assert.Equal(t, "a page of one", len(must(mia.DecisionLog(s.Ctx, domain.DecisionFilter{},
		client.Page{Limit: 1})).Items), 1)
	s.Get(ann.Token(), "/api/decisions").Want(403)
}

func TestDecisionLog(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, mia := s.Member("ann"), s.Moderator("mia")
	post := s.Post(ann, "", "One")
	for i := range 4 {
		s.Comment(ann, post.ID, fmt.Sprintf("Remark %d.", i))
	}

	seen := map[domain.ID]bool{}
	page := client.Page{Limit: 2}
	for {
		list := must(mia.DecisionLog(s.Ctx, domain.DecisionFilter{}, page))
		for _, d := range list.Items {
			seen[d.ID] = true
		}
		if list.Next == "" {
			break
		}
		page.Cursor = list.Next
	}
	assert.Equal(t, "decisions on all pages", len(seen), 5)

	must(mia.RemovePost(s.Ctx, post.ID, "*", "Because."))
	rejected := must(mia.DecisionLog(s.Ctx, domain.DecisionFilter{Status: domain.Rejected}, client.Page{}))
	assert.Equal(t, "rejections", len(rejected.Items), 1)

	cursor := s.Get(mia.Token(), "/api/decisions?limit=1").Want(200).Field("next")
	s.Get(mia.Token(), "/api/decisions?status=approved&cursor="+cursor).Want(400)
	s.Get(mia.Token(), "/api/decisions?before=yesterday").Want(400)
}

// The links to older decisions and back keep the filter.
func TestDecisionsPage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op := s.Operator.Token()
	ann, mia := s.Member("ann"), s.Moderator("mia")
	post := s.Post(ann, "", "A post")
	for i := range 51 {
		comment := s.Comment(ann, post.ID, fmt.Sprintf("Remark %d.", i))
		must(mia.RemoveComment(s.Ctx, post.ID, comment.ID, "*", fmt.Sprintf("Reason %d.", i)))
		s.Advance(time.Second)
	}

	first := s.Get(op, "/decisions?status=rejected").Want(200).Lacks("Reason 0.")
	s.Get(op, first.Link("/decisions?status=rejected&amp;cursor=")).
		Want(200, "Reason 0.", `<a href="/decisions?status=rejected" rel="first"`).Lacks("Reason 1.")
	s.Get(ann.Token(), "/decisions").Want(403)
	s.Get(op, "/decisions").Want(200, ` dir="auto">mia</a>`, "<bdi>ann</bdi>")
}
