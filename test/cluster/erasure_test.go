package cluster

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/api"
)

const (
	gameAPI = "/api/spaces/game"
	// gameItems is how many items an author has, so that erasing or removing them takes many entries.
	gameItems = 400
)

// The leader of the moderation shard is killed while it erases one author and removes the content of another. Both
// finish without a further request, and a mute takes effect on the surviving nodes.
func TestErasureAndSanctionsSurviveAKill(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Shards: 1})
	op, ada := c.Operator(), c.SignUp(c.anyLive(), "ada")
	op.must(t, c.anyLive(), http.StatusCreated, "POST", "/api/spaces", map[string]string{"slug": "game", "name": "Game"},
		"Idempotency-Key", "create-the-game")
	c.storeItems(t, "kim", "My aunt breeds llamas.")
	c.storeItems(t, "sid", "Cheap boards for sale.")
	victim := c.Leader("moderation", 0)
	front := c.anyBut(victim)
	get := func(path string) Reply { return op.mustEither(t, front, path) }

	ban := op.must(t, front, http.StatusCreated, "POST", gameAPI+"/sanctions", api.NewSanction{Kind: "ban",
		Author: api.SanctionedAuthor{ID: "sid"}, Reason: "Spam.", RemoveContent: true},
		"Idempotency-Key", "ban-the-spammer").Str("id")
	erased := make(chan int, 1)
	go func() {
		r, _ := op.Do(t.Context(), front, "DELETE", gameAPI+"/authors?id=kim", nil)
		erased <- r.Status
	}()
	c.until("the erasure has begun", func() bool { return get(gameAPI+"/items?author=kim&id=0").Status == 404 })
	removal := func() map[string]any { return get("/api/sanctions/" + ban).Body["content"].(map[string]any) }
	t.Logf("at the kill, the erasure has ended: %v; the removal: %v", len(erased) > 0, removal())
	victim.Kill()

	c.wantMuteEverywhere(t, ada)
	c.until("the content is removed", func() bool { return removal()["state"] == "removed" })
	if r := removal(); r["removed"] != float64(gameItems) {
		t.Errorf("the removal is %v, want %d items", r, gameItems)
	}
	status := <-erased
	c.until("a backup has only the banned author's text", func() bool {
		r, err := op.Do(t.Context(), front, "GET", "/api/backup", nil)
		if err != nil || r.Status != http.StatusOK {
			return false
		}
		clean := !strings.Contains(r.Raw, "breeds llamas")
		if !clean && status == http.StatusNoContent || !strings.Contains(r.Raw, "Cheap boards") {
			t.Fatalf("after status %d, the backup has the erased text or lacks the other one", status)
		}
		return clean
	})
}

func (c *Cluster) storeItems(t *testing.T, author, text string) {
	items := make([]api.Judged, gameItems)
	for i := range items {
		items[i] = api.Judged{ID: fmt.Sprint(i), Text: text, Keep: true, Author: api.Writer{ID: author}}
	}
	c.Operator().must(t, c.anyLive(), http.StatusOK, "POST", gameAPI+"/judge/batch", map[string]any{"items": items})
}

// wantMuteEverywhere mutes an account, and waits until every running node refuses its posts.
func (c *Cluster) wantMuteEverywhere(t *testing.T, user *Client) {
	user.must(t, c.anyLive(), http.StatusBadRequest, "POST", "/api/posts", struct{}{})
	id := user.must(t, c.anyLive(), http.StatusOK, "GET", "/api/users/me", nil).Str("id")
	c.Operator().must(t, c.anyLive(), http.StatusCreated, "POST", "/api/sanctions",
		map[string]any{"user": id, "kind": "mute", "hours": 1, "reason": "Calm down."}, "Idempotency-Key", "mute-"+id)
	muted := time.Now()
	for _, n := range c.Live() {
		c.until(n.Name+" enforces the mute", func() bool { // the post is invalid, so no attempt creates one
			r, err := user.Do(t.Context(), n, "POST", "/api/posts", struct{}{})
			return err == nil && r.Status == http.StatusForbidden
		})
	}
	if took := time.Since(muted); chaotic() && took > 5*time.Second {
		t.Errorf("the mute took %v to reach every node", took)
	}
}
