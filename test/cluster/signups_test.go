package cluster

import (
	"fmt"
	"net/http"
	"testing"
)

// An invitation's uses and an author's links hold on every node, also after their shard's leader is killed.
func TestInvitationsAndLinksAcrossFailover(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Shards: shards})
	operator, anyone := c.Operator(), c.SignUp(c.anyLive(), "anyone")
	operator.must(t, c.anyLive(), http.StatusCreated, "POST", "/api/spaces", map[string]string{"slug": "game",
		"name": "Game"})
	judge := func(n *Node, author string) string {
		return operator.must(t, n, http.StatusOK, "POST", "/api/spaces/game/judge", map[string]any{"id": author,
			"text": "Hello.", "author": map[string]string{"id": author, "ip": "203.0.113.5"}}).Str("action")
	}
	operator.must(t, c.anyLive(), http.StatusOK, "PATCH", "/api/site", map[string]string{"signups": "invitation"})
	link := operator.must(t, c.anyLive(), http.StatusCreated, "POST", "/api/invitations",
		map[string]int{"maxUses": 1}).Str("url")
	signUp := func(n *Node, name string, want int) {
		t.Helper()
		c.until("the node knows the mode", func() bool {
			return anyone.must(t, n, http.StatusOK, "GET", "/api/site", nil).Str("signups") == "invitation"
		})
		anyone.must(t, n, want, "POST", "/api/users/signup", map[string]any{"email": name + "@example.org",
			"password": "a long passphrase", "invitation": link, "tokens": true}, "Idempotency-Key", "sign-up-"+name)
	}
	leader := c.Leader("users", 0)
	signUp(leader, "first", http.StatusCreated)
	c.until("the link is stored", func() bool {
		judge(leader, "sam")
		return operator.must(t, leader, http.StatusOK, "GET", "/api/spaces/game/authors?id=sam", nil).Body["links"] != nil
	})
	operator.must(t, leader, http.StatusCreated, "POST", "/api/spaces/game/sanctions",
		map[string]any{"author": map[string]string{"id": "sam"}, "kind": "ban", "reason": "Spam."})

	leader.Kill()
	for i, n := range c.Nodes() {
		if n != leader {
			signUp(n, fmt.Sprint("late", i), http.StatusForbidden)
			c.until("the node holds a linked author", func() bool { return judge(n, fmt.Sprint("sam", i)) == "hold" })
		}
	}
}
