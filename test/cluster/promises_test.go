package cluster

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	"ticketing/domain"
)

// A cluster loses a node, and then its majority.
func TestOutages(t *testing.T) {
	parallel(t)
	c := Start(t, Options{Shards: shards})
	l := c.NewLoad("outages")
	c.through(t, l, []episode{
		{"the key after a kill", sameKeyAfterKill},
		{"minority", minority},
	})
}

// Another one goes through the life of a rule.
func TestRules(t *testing.T) {
	parallel(t)
	c := Start(t, Options{})
	c.through(t, c.NewLoad("rules"), []episode{{"from a first version to a bad one", ruleLife}})
}

// An episode is something that happens to a cluster, while load runs or not.
type episode struct {
	name string
	do   func(*testing.T, *Cluster, *Load)
}

// through lets a cluster go through episodes, up to the first that fails; after the last, everything that was
// ever acknowledged is there.
func (c *Cluster) through(t *testing.T, l *Load, episodes []episode) {
	t.Helper()
	for _, e := range episodes {
		if !t.Run(e.name, func(t *testing.T) { e.do(t, c, l) }) {
			return
		}
	}
	l.Finish(t)
	l.Verify(t, c.Nodes()...)
	a := c.Audit()
	a.Has(l)
	t.Logf("%d acknowledged writes; %d pairs of replicas are the same bytes", l.Acked(), a.Replicas)
}

// during runs a load while something is done.
func (l *Load) during(t *testing.T, clients int, pick func() *Node, do func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		l.Run(ctx, clients, pick)
	}()
	began := time.Now()
	l.c.until("the load runs", func() bool { return l.since(began) > 50 })
	do()
	cancel()
	<-done
}

// halfLoad returns half of the writes per second that a number of clients get through, or the fixed rate.
func (l *Load) halfLoad(t *testing.T, clients int) float64 {
	t.Helper()
	if fixedRate > 0 {
		return fixedRate
	}
	l.Rate, l.Pause = 0, 0
	defer func() { l.Pause = unhurried() }()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
	defer cancel()
	began := time.Now()
	l.Run(ctx, clients, l.c.anyLive)
	return float64(l.since(began)) / time.Since(began).Seconds() / 2
}

// watchReady looks all the time which nodes are ready, and returns a function that picks one in turn.
func (c *Cluster) watchReady(t *testing.T) func() *Node {
	t.Helper()
	w := &readyNodes{c: c}
	w.look()
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			w.look()
			sleepUntil(ctx, time.Now().Add(100*time.Millisecond))
		}
	}()
	t.Cleanup(func() { cancel(); <-done })
	return w.pick
}

// A write that was acknowledged before its leader was killed has the same answer under the same key through another
// node; one that was not acknowledged is there once after the key was used again.
func sameKeyAfterKill(t *testing.T, c *Cluster, l *Load) {
	post := l.posts[0]
	victim := c.Leader("comments", c.shardOf(post))
	send := func(n *Node, key string) Reply {
		return l.user.must(t, n, 201, "POST", "/api/posts/"+post+"/comments",
			map[string]string{"text": remark(key)}, "Idempotency-Key", key)
	}
	first := send(victim, "replayed-0001")
	answered := make(chan Reply, 1)
	go func() {
		r, err := l.user.Do(context.Background(), victim, "POST", "/api/posts/"+post+"/comments",
			map[string]string{"text": remark("replayed-0002")}, "Idempotency-Key", "replayed-0002")
		if err != nil {
			r = Reply{}
		}
		answered <- r
	}()
	victim.Kill()
	unsure := <-answered
	for _, n := range c.Live() {
		if again := send(n, "replayed-0001"); again.Str("id") != first.Str("id") {
			t.Errorf("%s: the key means comment %s and then %s", n.Name, first.Str("id"), again.Str("id"))
		}
		again := send(n, "replayed-0002")
		if unsure.Status == 201 && again.Str("id") != unsure.Str("id") {
			t.Errorf("%s: the key means comment %s and then %s", n.Name, unsure.Str("id"), again.Str("id"))
		}
		unsure = again
	}
	victim.Start()
	victim.WaitReady()
	c.WaitSettled()
	if again := send(victim, "replayed-0001"); again.Str("id") != first.Str("id") {
		t.Errorf("%s, back again: the key means comment %s and then %s", victim.Name, first.Str("id"), again.Str("id"))
	}
}

// With two of three nodes gone, the third writes nothing: 503, and never 201. When they are back, everything goes on.
func minority(t *testing.T, c *Cluster, l *Load) {
	survivor := c.Nodes()[0]
	c.WaitLevel(survivor) // what it has not heard of yet it cannot show
	for _, n := range c.Nodes()[1:] {
		n.Kill()
	}
	user := l.user.with(time.Minute)
	post := l.posts[0]
	var writes sync.WaitGroup
	writes.Go(func() { // whoever asks how the cluster is hears it, and does not wait for a sign-in that cannot be
		ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		defer cancel()
		cmd := exec.CommandContext(ctx, Binary(t), "cluster", "status", "--url", survivor.URL, "--email", operatorEmail)
		cmd.Env = append(os.Environ(), "TICKETING_PASSWORD="+operatorPassword)
		if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), "no majority") {
			t.Errorf("cluster status: %v: %s", err, out)
		}
	})
	for i := range 8 {
		// What is answered 503 may happen yet, when the others are back: the audit knows a write by its text.
		path, body := "/api/posts/"+post+"/comments",
			any(map[string]string{"text": fmt.Sprintf("Nobody hears this for now, %d.", i)})
		if i%2 == 1 {
			path, body = "/api/posts", map[string]string{"title": "A thread", "body": "That cannot be."}
		}
		writes.Go(func() {
			r, err := user.Do(t.Context(), survivor, http.MethodPost, path, body, "Idempotency-Key",
				fmt.Sprintf("minority-%04d", i))
			if err != nil || r.Status != http.StatusServiceUnavailable || r.Header.Get("Retry-After") == "" {
				t.Errorf("a write to the only node: status %d, Retry-After %q, %v, %s", r.Status,
					r.Header.Get("Retry-After"), err, r.Raw)
			}
		})
	}
	writes.Wait()
	others := c.Nodes()[1].Name + " " + c.Nodes()[2].Name
	c.until("the log says which nodes are missing", func() bool {
		return strings.Contains(survivor.Log(), fmt.Sprintf(
			`no majority: writes are unavailable until enough nodes are reachable again" self=%s silent="[%s]"`,
			survivor.Name, others))
	})
	for _, tc := range []struct {
		method, path, stale string
		status              int
		marked              string
	}{
		{http.MethodGet, "/api/posts/" + post, "", 503, ""},
		// from the survivor's own replica, which says so
		{http.MethodGet, "/api/posts/" + post, "1", 200, "1"},
		{http.MethodGet, "/api/posts/" + domain.ID{1}.String(), "1", 503, ""}, // the others may know it
		// a copy; the writes have taken longer than the silence that makes it old
		{http.MethodGet, "/api/feed", "", 200, "1"},
		{http.MethodDelete, "/api/posts/" + post, "1", 503, ""},
	} {
		headers := []string{"If-Match", "*"}
		if tc.stale != "" {
			headers = append(headers, "Allow-Stale", tc.stale)
		}
		if tc.method == http.MethodGet {
			headers = headers[2:]
		}
		r, err := user.Do(t.Context(), survivor, tc.method, tc.path, nil, headers...)
		if err != nil || r.Status != tc.status || r.Header.Get("Stale") != tc.marked {
			t.Errorf("%s %s, Allow-Stale %q: status %d, Stale %q, %v, %s", tc.method, tc.path, tc.stale, r.Status,
				r.Header.Get("Stale"), err, r.Raw)
		}
	}
	if r, err := user.Do(t.Context(), survivor, http.MethodGet, "/healthz", nil); err != nil || r.Status != 200 {
		t.Errorf("the survivor's health: %d, %v", r.Status, err)
	}
	for _, n := range c.Nodes()[1:] {
		n.Start()
	}
	for _, n := range c.Nodes() {
		n.WaitReady()
	}
	c.WaitSettled()
	l.during(t, 4, c.anyLive, func() {})
}
