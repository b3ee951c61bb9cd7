package cluster

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// item is a comment that clients read and change.
type item struct{ post, id string }

func (i item) path() string { return "/api/posts/" + i.post + "/comments/" + i.id }

// workload runs clients that read and modify shared comments through random nodes, and records their history.
type workload struct {
	c    *Cluster
	load *Load // provides the author and posts, and tracks acknowledged comments
	seen *history

	mu    sync.Mutex
	items []item // held: mu
	// held: mu; the initial text of each comment. Email addresses start unclaimed and have no entry.
	first map[string]string

	next    atomic.Int64
	unknown atomic.Int64 // attempts with an unknown outcome
	count   atomic.Int64 // completed operations
}

// pool is the number of comments in use at a time.
const pool = 8

func (c *Cluster) newWorkload(name string) *workload {
	c.tb.Helper()
	w := &workload{c: c, load: c.NewLoad(name), seen: &history{began: time.Now()}, first: map[string]string{}}
	for range pool {
		w.create(context.Background(), w.load.user, len(w.items))
	}
	return w
}

// run runs the clients until ctx ends. Operations in flight then have the grace period to finish.
func (w *workload) run(ctx context.Context, clients int, seed uint64, grace time.Duration) {
	var wg sync.WaitGroup
	last, stop := context.WithCancel(context.Background())
	defer stop()
	context.AfterFunc(ctx, func() { time.AfterFunc(grace, stop) })
	for i := range clients {
		wg.Go(func() {
			rng := rand.New(rand.NewPCG(seed, uint64(i)))
			user := w.load.user.with(4 * time.Second)
			user.home = i
			for ctx.Err() == nil {
				w.act(last, user, i, rng)
				sleepUntil(ctx, time.Now().Add(w.load.Pause))
			}
		})
	}
	wg.Wait()
}

// favourite usually returns the client's preferred node, so that one stalled node does not block every client.
func (c *Cluster) favourite(user *Client) *Node {
	nodes := c.Nodes()
	if n := nodes[user.home%len(nodes)]; rand.IntN(4) > 0 && n.Running() {
		return n
	}
	return c.anyLive()
}

// act performs one random operation.
func (w *workload) act(ctx context.Context, user *Client, client int, rng *rand.Rand) {
	w.mu.Lock()
	at := rng.IntN(len(w.items))
	it := w.items[at]
	w.mu.Unlock()
	switch p := rng.IntN(100); {
	case p < 50:
		w.get(ctx, user, client, it)
	case p < 88:
		w.edit(ctx, user, client, it)
	case p < 92:
		w.remove(ctx, user, client, it)
	case p < 99 || rng.IntN(4) > 0:
		w.create(ctx, user, at)
	default:
		w.contend(ctx)
	}
}

// send retries a request through random nodes until it gets a response other than 503. tries counts the attempts, and
// lastCall is the start time of the last. ok is false if ctx ended first.
func (w *workload) send(ctx context.Context, user *Client, method, path string, body any, header ...string) (r Reply,
	tries int, lastCall int64, ok bool) {
	for ctx.Err() == nil {
		n := w.c.favourite(user)
		if n == nil {
			pause()
			continue
		}
		tries++
		lastCall = w.seen.now()
		r, err := user.Do(ctx, n, method, path, body, header...)
		if err == nil && r.Status != http.StatusServiceUnavailable {
			w.count.Add(1)
			return r, tries, lastCall, true
		}
		w.unknown.Add(1)
		pause()
	}
	return r, tries, lastCall, false
}

func (w *workload) key(what string) string {
	return fmt.Sprintf("%s-%s-%06d", w.load.name, what, w.next.Add(1))
}

// create posts a comment, and stores it at the given index of the pool.
func (w *workload) create(ctx context.Context, user *Client, at int) {
	key, post := w.load.begin(at)
	text := remark(key)
	r, _, _, ok := w.send(ctx, user, http.MethodPost, "/api/posts/"+post+"/comments", map[string]string{"text": text},
		"Idempotency-Key", key)
	if !ok {
		return
	}
	w.load.answered(key, post, time.Now(), r)
	if r.Status != http.StatusCreated {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.first[r.Str("id")] = text
	if at < len(w.items) {
		w.items[at] = item{post, r.Str("id")}
	} else {
		w.items = append(w.items, item{post, r.Str("id")})
	}
}

// get reads a comment, and returns its text and ETag. Failed reads have no effect, so the history omits them.
func (w *workload) get(ctx context.Context, user *Client, client int, it item) (text, etag string) {
	for ctx.Err() == nil {
		n := w.c.favourite(user)
		if n == nil {
			pause()
			continue
		}
		called := w.seen.now()
		r, err := user.Do(ctx, n, http.MethodGet, it.path(), nil)
		switch {
		case err != nil || r.Status == http.StatusServiceUnavailable:
			w.unknown.Add(1)
			pause()
			continue
		case r.Status == http.StatusOK || r.Status == http.StatusNotFound:
			w.seen.add(client, called, input{Item: it.id, Op: opGet}, output{r.Status, r.Str("text")})
			w.count.Add(1)
		default:
			w.load.fault("get: status %d: %s", r.Status, r.Raw)
		}
		return r.Str("text"), r.Header.Get("ETag")
	}
	return "", ""
}

// edit reads a comment and edits it with If-Match.
func (w *workload) edit(ctx context.Context, user *Client, client int, it item) {
	before, etag := w.get(ctx, user, client, it)
	if etag == "" {
		return
	}
	in := input{Item: it.id, Op: opEdit, Expect: before, Text: "Changed by " + w.key("edit") + "."}
	w.change(ctx, user, client, it, in, etag)
}

// remove reads a comment and deletes it with If-Match.
func (w *workload) remove(ctx context.Context, user *Client, client int, it item) {
	before, etag := w.get(ctx, user, client, it)
	if etag == "" {
		return
	}
	w.change(ctx, user, client, it, input{Item: it.id, Op: opDelete, Expect: before}, etag)
}

func (w *workload) change(ctx context.Context, user *Client, client int, it item, in input, etag string) {
	method := http.MethodPatch
	body := any(map[string]string{"text": in.Text})
	if in.Op == opDelete {
		method = http.MethodDelete
		body = nil
	}
	called := w.seen.now()
	r, tries, lastCall, ok := w.send(ctx, user, method, it.path(), body, "If-Match", etag, "Idempotency-Key",
		w.key("change"))
	switch {
	case !ok:
		w.seen.add(client, called, in, output{})
	case r.Status == http.StatusNotFound && tries > 1:
		// The comment is now deleted, but an earlier attempt may have taken effect first.
		w.seen.add(client, called, in, output{})
		w.seen.add(client, lastCall, input{Item: it.id, Op: opGet}, output{Status: r.Status})
	case r.Status == 200 || r.Status == 204 || r.Status == 404 || r.Status == 412:
		w.seen.add(client, called, in, output{Status: r.Status})
	default:
		w.load.fault("%s: status %d: %s", in.Op, r.Status, r.Raw)
	}
}

// contend races three sign-ups for the same email address. Only one may succeed.
func (w *workload) contend(ctx context.Context) {
	email := w.key("mail") + "@example.org"
	var wg sync.WaitGroup
	for i := range 3 {
		wg.Go(func() {
			user := newClient(4 * time.Second)
			key := w.key("sign-up")
			name := strings.ReplaceAll(key, "-", "")
			called := w.seen.now()
			r, _, _, ok := w.send(ctx, user, http.MethodPost, "/api/users/signup",
				map[string]string{
					"email":    email,
					"name":     name[:min(len(name), 30)],
					"password": "a passphrase of " + key,
				},
				"Idempotency-Key", key)
			out := output{}
			if ok {
				out.Status = r.Status
				if r.Status == http.StatusBadRequest && strings.Contains(r.Raw, "in use") {
					out.Status = http.StatusConflict
				}
			}
			w.seen.add(1000+i, called, input{Item: email, Op: opSignUp, Text: key}, out)
		})
	}
	wg.Wait()
}

// final reads every acknowledged comment through a node, and adds the reads to the history.
func (w *workload) final(n *Node) {
	user := w.load.user.with(patience)
	w.load.mu.Lock()
	all := make([]item, 0, len(w.load.acked))
	for _, m := range w.load.acked {
		all = append(all, item(m))
	}
	w.load.mu.Unlock()
	for _, it := range all {
		called := w.seen.now()
		r := user.mustEither(w.c.tb, n, it.path())
		w.seen.add(2000, called, input{Item: it.id, Op: opGet}, output{r.Status, r.Str("text")})
	}
}
