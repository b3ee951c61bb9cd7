package cluster

import (
	"fmt"
	"net/http"
	"testing"

	"ticketing/test/testutil/fakemodel"
)

// The node that calls an external model is killed while calls are in progress and more requests are queued.
func TestModelRequestsSurviveAKilledLeader(t *testing.T) {
	parallel(t)
	c := Start(t, Options{})
	fake, resume := fakemodel.Start(t), make(chan struct{})
	fake.Script(func(r fakemodel.Request) fakemodel.Reply {
		reply := fakemodel.Default(r)
		reply.Wait = resume
		return reply
	})
	op, ada := c.Operator(), c.SignUp(c.anyLive(), "ada")
	op.must(t, c.anyLive(), http.StatusCreated, "POST", "/api/models", map[string]any{"name": "second",
		"enabled": true, "url": fake.URL, "samplePercent": 100, "hideWhileWaiting": true, "timeoutSeconds": 120,
		"maxWaitSeconds": 600}, "Idempotency-Key", "the-endpoint")
	want := map[string]string{}
	for i := range 12 {
		key, body, status := fmt.Sprint("post-number-", i), "Good morning.", "approved"
		if i%2 == 1 {
			body, status = fakemodel.Trigger, "held"
		}
		want[ada.must(t, c.anyLive(), http.StatusCreated, "POST", "/api/posts",
			map[string]string{"title": key, "body": body}, "Idempotency-Key", key).Str("id")] = status
	}
	c.until("calls are in progress", func() bool { return len(fake.Requests()) > 0 })
	c.Leader("moderation", 0).Kill()
	close(resume)
	for id, status := range want {
		c.until("post "+id+" is "+status, func() bool {
			return ada.must(t, c.anyLive(), http.StatusOK, "GET", "/api/posts/"+id, nil).Str("status") == status
		})
	}
}
