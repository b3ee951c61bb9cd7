package cluster

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"ticketing/client"
)

// receiver takes webhooks. While it is away it refuses all.
type receiver struct {
	mu    sync.Mutex
	away  bool                // held: mu
	tries int                 // held: mu; while it was away
	items map[string][]uint32 // held: mu; revisions that were told of each item, each once
	seen  map[string]bool     // held: mu; by webhook-id
}

func (r *receiver) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	var e client.CloudEvent
	err := json.NewDecoder(req.Body).Decode(&e)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.away || err != nil {
		r.tries++
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	if id := req.Header.Get("webhook-id"); !r.seen[id] && e.Data.Item != nil {
		r.seen[id] = true
		r.items[e.Subject] = append(r.items[e.Subject], e.Data.Item.Revision)
	}
}

// told returns how many revisions it has heard of, and an item of which they came out of order.
func (r *receiver) told() (n int, wrong string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for item, revs := range r.items {
		for i, rev := range revs {
			if rev != uint32(i+1) {
				wrong = fmt.Sprintf("%s: %v", item, revs)
			}
		}
		n += len(revs)
	}
	return n, wrong
}

// A receiver is away while people write and the node dies that sends to it. When it is back it hears of every revision,
// in the order of each item.
func TestWebhooksSurviveANode(t *testing.T) {
	parallel(t)
	c := Start(t, Options{})
	in := &receiver{away: true, items: map[string][]uint32{}, seen: map[string]bool{}}
	server := httptest.NewServer(in)
	defer server.Close()
	op, ada := c.Operator(), c.SignUp(c.anyLive(), "ada")
	hook := op.must(t, c.anyLive(), http.StatusCreated, "POST", "/api/webhooks", // rules hold some of so many alike
		map[string]any{"url": server.URL, "events": []string{"item.decided", "item.held"}},
		"Idempotency-Key", "the-webhook").Str("id")

	const posts, revisions = 12, 3
	write := func(from, to int) {
		for i := from; i < to; i++ {
			key := fmt.Sprintf("post-number-%d", i)
			post := ada.must(t, c.anyLive(), http.StatusCreated, "POST", "/api/posts",
				map[string]string{"title": key, "body": "One."}, "Idempotency-Key", key).Str("id")
			for rev := 2; rev <= revisions; rev++ {
				ada.must(t, c.anyLive(), http.StatusOK, "PATCH", "/api/posts/"+post,
					map[string]string{"body": fmt.Sprintf("Text %d.", rev)},
					"Idempotency-Key", fmt.Sprintf("%s-%d", key, rev), "If-Match", "*")
			}
		}
	}
	write(0, posts/2)
	c.until("the receiver is tried", func() bool {
		in.mu.Lock()
		defer in.mu.Unlock()
		return in.tries > 0
	})
	c.Leader("hooks", 0).Kill()
	write(posts/2, posts)
	in.mu.Lock()
	in.away = false
	in.mu.Unlock()
	op.must(t, c.anyLive(), http.StatusOK, "POST", "/api/webhooks/"+hook+"/test", nil, // does not wait for the next try
		"Idempotency-Key", "now-it-is-back")
	c.until("everything has arrived", func() bool {
		n, wrong := in.told()
		if wrong != "" {
			t.Fatal("revisions came out of order: ", wrong)
		}
		return n == posts*revisions
	})
}
