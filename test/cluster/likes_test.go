package cluster

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"
)

// Users like a comment while its shard's leader is killed, and repeat every request that failed. Each counts once on
// every node, including the killed one after its restart. A lock that the dead leader acknowledged holds.
func TestLikesCountOnceAcrossFailover(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Shards: shards})
	users := make([]*Client, 4)
	for i := range users {
		users[i] = c.SignUp(c.anyLive(), fmt.Sprint("fan", i))
	}
	post := users[0].must(t, c.anyLive(), http.StatusCreated, "POST", "/api/posts",
		map[string]string{"title": "A thread", "body": "What do you think?"}, "Idempotency-Key", "the-post").Str("id")
	comments := "/api/posts/" + post + "/comments"
	comment := comments + "/" + users[0].must(t, c.anyLive(), http.StatusCreated, "POST", comments,
		map[string]string{"text": "I like it."}, "Idempotency-Key", "the-comment").Str("id")
	c.stands(users[0], "/api/posts/"+post, "approved")
	c.stands(users[0], comment, "approved")
	users[0].must(t, c.anyLive(), http.StatusOK, "PUT", comment+"/like", nil)
	c.Operator().must(t, c.anyLive(), http.StatusOK, "PUT", "/api/posts/"+post+"/lock", nil)

	leader := c.Leader("comments", c.shardOf(post))
	survivor, failures := c.anyBut(leader), make(chan error)
	for _, user := range users[1:] {
		go func() { failures <- user.toggleLike(t.Context(), survivor, comment) }()
	}
	leader.Kill()
	for range users[1:] {
		if err := <-failures; err != nil {
			t.Error(err)
		}
	}
	r := users[1].must(t, survivor, http.StatusForbidden, "POST", comments, map[string]string{"text": "Me too."})
	if r.Str("code") != "thread_locked" {
		t.Errorf("a comment in the locked thread gets %s", r.Raw)
	}

	leader.Start()
	leader.WaitReady()
	for _, n := range c.Nodes() {
		if r := users[0].must(t, n, http.StatusOK, "GET", comment, nil); r.Body["likes"] != float64(len(users)) {
			t.Errorf("the shard has %s", r.Raw)
		}
		c.until("every node lists each like once", func() bool {
			items, _ := users[0].must(t, n, http.StatusOK, "GET", comments, nil).Body["items"].([]any)
			return len(items) == 1 && items[0].(map[string]any)["likes"] == float64(len(users))
		})
	}
}

// toggleLike likes and unlikes an item several times, and ends with a like. It repeats requests that get a 503.
func (c *Client) toggleLike(ctx context.Context, n *Node, item string) error {
	methods := []string{"PUT", "PUT", "DELETE", "PUT", "DELETE", "DELETE", "PUT", "PUT"}
	for end := time.Now().Add(2 * time.Minute); len(methods) > 0; {
		r, err := c.Do(ctx, n, methods[0], item+"/like", nil)
		if err == nil && r.Status == http.StatusOK {
			methods = methods[1:]
			continue
		}
		if time.Now().After(end) || err == nil && r.Status != http.StatusServiceUnavailable {
			return fmt.Errorf("%s: %s, %v", methods[0], r.Raw, err)
		}
		pause()
	}
	return nil
}
