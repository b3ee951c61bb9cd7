package cluster

import (
	"fmt"
	"testing"
)

// Rules and members of a space count on every node, and go on doing so when the one dies that leads control.
func TestSpacesSurviveANode(t *testing.T) {
	parallel(t)
	c := Start(t, Options{})
	op, ada, keys := c.Operator(), c.SignUp(c.anyLive(), "ada"), 0
	send := func(n *Node, want int, method, path string, body any) Reply {
		t.Helper()
		keys++
		return op.must(t, n, want, method, path, body, "Idempotency-Key", fmt.Sprintf("command-%d", keys))
	}
	everywhere := func(action string, status int) {
		t.Helper()
		for _, n := range c.Live() {
			for author := range 8 { // of several shards
				text := map[string]any{"id": "1", "text": "A patzer.", "author": map[string]string{"id": fmt.Sprint(keys, author)}}
				if got := send(n, 200, "POST", "/api/spaces/chess/judge", text).Str("action"); got != action {
					t.Errorf("%s says %s, want %s", n.Name, got, action)
				}
			}
			c.until(fmt.Sprintf("%s answers Ada with %d", n.Name, status), func() bool {
				r, err := ada.Do(t.Context(), n, "GET", "/api/feed?space=chess", nil)
				return err == nil && r.Status == status
			})
		}
	}
	first := c.Leader("control", 0)
	other := c.anyBut(first)
	send(other, 201, "POST", "/api/spaces", map[string]string{"slug": "chess", "name": "Chess"})
	everywhere("allow", 404)
	id := ada.must(t, other, 200, "GET", "/api/users/me", nil).Str("id")
	send(other, 200, "POST", "/api/spaces/chess/members", map[string]string{"id": id})
	ada.must(t, other, 200, "GET", "/api/feed?space=chess", nil) // at once on the node that took it
	send(other, 201, "PUT", "/api/rules/blocklist?space=chess", map[string]any{
		"active": op.must(t, other, 200, "GET", "/api/rules/blocklist", nil).Str("active"),
		"config": map[string]any{"match": []any{map[string]any{"action": "reject", "words": []string{"patzer"}}}}})
	everywhere("reject", 200)

	first.Kill()
	everywhere("reject", 200)
	send(other, 204, "DELETE", "/api/spaces/chess/members/"+id, nil)
	everywhere("reject", 404)
	first.Start()
	first.WaitReady()
	ada.must(t, first, 404, "GET", "/api/feed?space=chess", nil) // never by what it knew before
}
