package cluster

import (
	"net/http"
	"slices"
	"strings"
	"testing"
)

// TestTakeDown has a moderator remove comments while the programs of a cluster are exchanged, and while the node dies
// that leads the comment: it happens once, the author has one notice with the reason, and an appeal brings the comment
// back.
func TestTakeDown(t *testing.T) {
	parallel(t)
	before := Previous(t)
	c := Start(t, Options{Shards: shards, Program: before})
	nodes := c.Nodes()
	ada, bob := c.SignUp(nodes[0], "ada"), c.SignUp(nodes[0], "bob")
	post := ada.must(t, nodes[0], http.StatusCreated, "POST", "/api/posts",
		map[string]string{"title": "A thread", "body": "What do you think?"}).Str("id")
	c.stands(ada, "/api/posts/"+post, "approved")
	c.exchange(t, nodes[0], "")
	c.takeDown(t, bob, post, "Calm down.", func(string) {})
	for _, n := range nodes[1:] {
		c.exchange(t, n, "")
	}
	c.raiseFormat(t, http.StatusOK)
	c.takeDown(t, bob, post, "Please be kind.", func(comment string) {
		c.Leader("comments", c.shardOf(comment)).Kill()
	})
}

// stands waits until an item has a status for its author.
func (c *Cluster) stands(author *Client, path, status string) (r Reply) {
	c.until(path+" is "+status, func() bool {
		r = author.must(c.tb, c.anyLive(), http.StatusOK, "GET", path, nil)
		return r.Str("status") == status
	})
	return r
}

// takeDown removes a comment of the author's, with something that happens just before.
func (c *Cluster) takeDown(t *testing.T, author *Client, post, why string, meanwhile func(comment string)) {
	t.Helper()
	op, comments := c.Operator(), "/api/posts/"+post+"/comments"
	id := author.must(t, c.anyLive(), http.StatusCreated, "POST", comments, map[string]string{"text": "You are wrong."},
		"Idempotency-Key", "before-"+strings.ReplaceAll(why, " ", "-")).Str("id")
	path := comments + "/" + id
	c.stands(author, path, "approved")
	meanwhile(id)
	for range 2 { // as a program does that has not heard the answer
		op.must(t, c.anyLive(), http.StatusNoContent, "DELETE", path+"?reason="+strings.ReplaceAll(why, " ", "+"), nil,
			"If-Match", "*", "Idempotency-Key", "remove-"+id)
	}
	if r := c.stands(author, path, "rejected"); r.Str("reason") != why {
		t.Errorf("the author reads %s", r.Raw)
	}
	c.until("the author is told", func() bool {
		r := author.must(t, c.anyLive(), http.StatusOK, "GET", "/api/users/me/notices", nil)
		if n := strings.Count(r.Raw, id); n > 1 {
			t.Fatalf("there are %d notices: %s", n, r.Raw)
		}
		return strings.Contains(r.Raw, id) && strings.Contains(r.Raw, why)
	})
	var people []any
	c.until("the removal is recorded as a decision", func() bool {
		decided, _ := op.must(t, c.anyLive(), http.StatusOK, "GET", "/api/decisions?kind=comment&subject="+id,
			nil).Body["items"].([]any)
		people = slices.DeleteFunc(decided, func(d any) bool { return d.(map[string]any)["by"] == nil })
		return len(people) > 0
	})
	if len(people) != 1 {
		t.Errorf("people decided %d times: %v", len(people), people)
	}
	appeal := author.must(t, c.anyLive(), http.StatusCreated, "POST", "/api/tickets",
		map[string]string{"kind": "appeal", "commentId": id, "text": "It was a joke."}, "Idempotency-Key", "appeal-"+id)
	op.must(t, c.anyLive(), http.StatusOK, "POST", "/api/tickets/"+appeal.Str("id")+"/decide",
		map[string]string{"outcome": "approve"}, "Idempotency-Key", "grant-"+id)
	c.stands(author, path, "approved")
}
