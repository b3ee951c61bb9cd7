package cluster

import (
	"strings"
	"testing"
)

// A follow of a space survives the loss of its leader, and every node lists a new post and its comment once.
func TestSpaceFollowerIsNotifiedOnEveryNode(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Shards: shards})
	leader := c.Leader("users", 0)
	other := c.anyBut(leader)
	ann, author := c.SignUp(other, "ann"), c.Operator()
	ann.must(t, other, 204, "PUT", "/api/spaces/-/follow", nil)
	leader.Kill()
	post := author.must(t, other, 201, "POST", "/api/posts",
		map[string]string{"title": "Bicycles", "body": "Which one?"}, "Idempotency-Key", "the-post").Str("id")
	c.stands(author, "/api/posts/"+post, "approved")
	author.must(t, other, 201, "POST", "/api/posts/"+post+"/comments", map[string]string{"text": "For gravel."},
		"Idempotency-Key", "the-comment")
	leader.Start()
	leader.WaitReady()
	everyNodeLists := func(want int) {
		for _, n := range c.Nodes() {
			c.until("the node lists the notifications", func() bool {
				r := ann.must(t, n, 200, "GET", "/api/users/me/notices", nil)
				return strings.Count(r.Raw, `"kind":"space"`) == want
			})
		}
	}
	everyNodeLists(2)
	ann.must(t, leader, 204, "DELETE", "/api/spaces/-/follow", nil)
	everyNodeLists(0)
}
