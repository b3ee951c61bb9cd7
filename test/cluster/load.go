package cluster

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"ticketing/domain"
)

// Load posts comments from concurrent clients, and records which were acknowledged.
type Load struct {
	// Retries is how often a request is retried, with the same idempotency key, after a connection error. If it is
	// negative, both connection errors and 503 responses are retried without limit.
	Retries int
	// Rate limits the total requests per second. Zero means no limit.
	Rate float64
	// Pause is each client's delay between requests if Rate is zero. An unthrottled load would starve parallel tests of
	// CPU time.
	Pause time.Duration

	c     *Cluster
	user  *Client
	name  string
	posts []string

	mu     sync.Mutex
	next   int
	acked  map[string]comment // by idempotency key
	open   map[string]string  // the post of each unacknowledged write, by idempotency key
	failed []string
	acks   []ack
}

type comment struct{ post, id string }

// ack is an acknowledged write.
type ack struct {
	at, end time.Time
	shard   int
}

// NewLoad creates an author, and at least one post for each comments shard. name prefixes all idempotency keys.
func (c *Cluster) NewLoad(name string) *Load {
	c.tb.Helper()
	via := c.Live()[0]
	l := &Load{
		Retries: -1,
		Pause:   unhurried(),
		c:       c,
		user:    c.SignUp(via, name),
		name:    name,
		acked:   map[string]comment{},
		open:    map[string]string{},
	}
	author := c.parseID(l.user.must(c.tb, via, 200, "GET", "/api/users/me", nil).Str("id"))

	// The key determines a post's shard. Trying keys on the server can take over 20 posts, which the spam rule holds.
	covered := map[int]bool{}
	for i := 0; len(covered) < c.shards; i++ {
		key := fmt.Sprintf("%s-post-%04d", name, i)
		shard := domain.PostSlot(author, key, nil).Shard(c.shards)
		if covered[shard] {
			continue
		}

		id := l.user.must(c.tb, via, 201, "POST", "/api/posts",
			map[string]string{"title": "A thread", "body": "About nothing much."}, "Idempotency-Key", key).Str("id")
		if got := c.shardOf(id); got != shard {
			c.tb.Fatalf("the post with the key %s is in shard %d, want %d", key, got, shard)
		}
		covered[shard] = true
		l.posts = append(l.posts, id)
	}
	return l
}

// shardOf returns the shard that an item is in.
func (c *Cluster) shardOf(id string) int {
	c.tb.Helper()
	return c.parseID(id).Slot().Shard(c.shards)
}

func (c *Cluster) parseID(id string) domain.ID {
	c.tb.Helper()
	parsed, err := domain.ParseID(id)
	if err != nil {
		c.tb.Fatal(err)
	}
	return parsed
}

// Run writes with a number of clients until ctx ends. pick chooses the node for every attempt.
func (l *Load) Run(ctx context.Context, clients int, pick func() *Node) {
	var wg sync.WaitGroup
	start := time.Now()
	for i := range clients {
		wg.Go(func() {
			user := l.user.with(patience)
			for n := i; ; n += clients {
				if (l.Rate > 0 && !sleepUntil(ctx, start.Add(time.Duration(float64(n)/l.Rate*float64(time.Second))))) ||
					ctx.Err() != nil {
					return
				}
				key, post := l.begin(i)
				l.write(ctx, user, key, post, pick)
				if l.Rate == 0 {
					sleepUntil(ctx, time.Now().Add(l.Pause))
				}
			}
		})
	}
	wg.Wait()
}

// unhurried returns the default for Load.Pause, which is zero under "make chaos".
func unhurried() time.Duration {
	if chaotic() {
		return 0
	}
	return 30 * time.Millisecond
}

// sleepUntil sleeps until the given time. It returns false if ctx ends first.
func sleepUntil(ctx context.Context, at time.Time) bool {
	t := time.NewTimer(time.Until(at))
	defer t.Stop()
	select {
	case <-ctx.Done():
		return false
	case <-t.C:
		return true
	}
}

// begin registers a new write, and returns its idempotency key and the client's post.
func (l *Load) begin(client int) (key, post string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.next++
	key = fmt.Sprintf("%s-%06d", l.name, l.next)
	post = l.posts[client%len(l.posts)]
	l.open[key] = post
	return key, post
}

// write posts one comment, and retries as l.Retries allows.
func (l *Load) write(ctx context.Context, user *Client, key, post string, pick func() *Node) {
	at := time.Now()
	last := ""
	var not *Node // retries go to a different node
	for try := 0; l.Retries < 0 || try <= l.Retries; try++ {
		if try > 0 && l.Retries < 0 {
			pause()
		}
		n := another(pick, not)
		if n == nil {
			if ctx.Err() != nil {
				return
			}
			continue
		}
		not = n
		r, err := user.Do(context.WithoutCancel(ctx), n, http.MethodPost, "/api/posts/"+post+"/comments",
			map[string]string{"text": remark(key)}, "Idempotency-Key", key)
		switch {
		case err != nil:
			last = n.Name + ": " + err.Error()
		case r.Status == http.StatusServiceUnavailable:
			last = fmt.Sprintf("%s: 503 %s", n.Name, r.Str("detail"))
			if l.Retries >= 0 {
				try = l.Retries // only connection errors are retried
			}
		default:
			l.answered(key, post, at, r)
			return
		}
		if ctx.Err() != nil {
			return
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.failed = append(l.failed, fmt.Sprintf("%s after %v: %s", key, time.Since(at).Round(time.Millisecond), last))
}

// another calls pick up to ten times to find a node other than the given one.
func another(pick func() *Node, not *Node) (n *Node) {
	for range 10 {
		if n = pick(); n != not {
			break
		}
	}
	return n
}

func (l *Load) answered(key, post string, at time.Time, r Reply) {
	l.mu.Lock()
	defer l.mu.Unlock()
	id := r.Str("id")
	if r.Status != http.StatusCreated {
		l.failed = append(l.failed, fmt.Sprintf("%s: status %d %s", key, r.Status, r.Raw))
		return
	}
	if before, ok := l.acked[key]; ok && before.id != id {
		l.failed = append(l.failed, fmt.Sprintf("%s is comment %s and then %s", key, before.id, id))
	}
	delete(l.open, key)
	l.acked[key] = comment{post, id}
	l.acks = append(l.acks, ack{at, time.Now(), l.c.shardOf(post)})
}

// fault records a failure for Finish to report.
func (l *Load) fault(format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.failed = append(l.failed, fmt.Sprintf(format, args...))
}

// Finish retries the unacknowledged writes, and reports the recorded failures to the test.
func (l *Load) Finish(tb testing.TB) {
	tb.Helper()
	l.mu.Lock()
	open := make(map[string]string, len(l.open))
	for k, p := range l.open {
		open[k] = p
	}
	l.mu.Unlock()
	for key, post := range open {
		r := l.user.must(tb, l.c.anyLive(), 201, "POST", "/api/posts/"+post+"/comments",
			map[string]string{"text": remark(key)}, "Idempotency-Key", key)
		l.answered(key, post, time.Now(), r)
	}
	for _, f := range l.failures() {
		tb.Error(f)
	}
}

func (l *Load) failures() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	f := l.failed
	l.failed = nil
	if len(f) > 20 {
		f = append(f[:20:20], fmt.Sprintf("and %d more", len(f)-20))
	}
	return f
}

// Acked returns how many writes were acknowledged.
func (l *Load) Acked() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.acked)
}

// Verify checks that every acknowledged comment can be read, using the given nodes in turn.
func (l *Load) Verify(tb testing.TB, via ...*Node) {
	tb.Helper()
	l.mu.Lock()
	all := make([]comment, 0, len(l.acked))
	for _, m := range l.acked {
		all = append(all, m)
	}
	l.mu.Unlock()
	var wg sync.WaitGroup
	for w := range 8 {
		wg.Go(func() {
			for i := w; i < len(all) && !tb.Failed(); i += 8 {
				m := all[i]
				n := via[i%len(via)]
				if there, what := l.find(n, m); !there {
					tb.Errorf("%s: the acknowledged comment %s is not there: %s", n.Name, m.id, what)
				}
			}
		})
	}
	wg.Wait()
}

// there reports whether a comment can be read through a node.
func (l *Load) there(n *Node, m comment) bool {
	there, _ := l.find(n, m)
	return there
}

// find reads a comment, retrying for up to two minutes while the node is unavailable. what describes the last response.
func (l *Load) find(n *Node, m comment) (there bool, what string) {
	for end := time.Now().Add(2 * time.Minute); time.Now().Before(end); pause() {
		r, err := l.user.Do(context.Background(), n, http.MethodGet, "/api/posts/"+m.post+"/comments/"+m.id, nil)
		what = fmt.Sprintf("status %d: %.500s (%v)", r.Status, r.Raw, err)
		if err == nil &&
			r.Status != http.StatusServiceUnavailable {
			return r.Status == http.StatusOK && r.Str("id") == m.id, what
		}
	}
	return false, what
}

// outage returns the longest wait for an acknowledgment from a shard after the given time.
func (l *Load) outage(shard int, since time.Time) (longest time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	var ends []time.Time
	for _, a := range l.acks {
		if a.shard == shard {
			ends = append(ends, a.end)
		}
	}
	slices.SortFunc(ends, time.Time.Compare)
	for i, end := range ends {
		before := since
		if i > 0 && ends[i-1].After(since) {
			before = ends[i-1]
		}
		if end.After(since) {
			longest = max(longest, end.Sub(before))
		}
	}
	return longest
}

// quantile returns the q-quantile of the latencies of the acknowledged writes that started after since.
func (l *Load) quantile(q float64, since time.Time) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	var took []time.Duration
	for _, a := range l.acks {
		if a.at.After(since) {
			took = append(took, a.end.Sub(a.at))
		}
	}
	if len(took) == 0 {
		return 0
	}
	slices.Sort(took)
	return took[min(len(took)-1, int(q*float64(len(took))))]
}

// since counts the writes that were acknowledged after the given time.
func (l *Load) since(at time.Time) (count int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, a := range l.acks {
		if a.end.After(at) {
			count++
		}
	}
	return count
}

// anyLive returns a random live node, or nil if there is none.
func (c *Cluster) anyLive() *Node {
	live := c.Live()
	if len(live) == 0 {
		return nil
	}
	return live[rand.IntN(len(live))]
}

// everyShard reports whether every shard has acknowledged a write that started after the given time.
func (l *Load) everyShard(after time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	seen := map[int]bool{}
	for _, a := range l.acks {
		if a.at.After(after) {
			seen[a.shard] = true
		}
	}
	return len(seen) == l.c.shards
}

// shardSince reports whether a shard has acknowledged a write that started after the given time.
func (l *Load) shardSince(shard int, at time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.acks, func(a ack) bool { return a.shard == shard && a.at.After(at) })
}

// remark returns the text of a comment. Many new accounts post it, so it must not look like a raid. With a key of up to
// 20 characters it is shorter than [domain.RaidMinLength], and short texts that thank someone are never compared.
func remark(key string) string { return "Thanks for remark " + key + "." }
