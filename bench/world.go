package bench

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"strings"
	"sync"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/youtube"
)

// tokenAge is the maximum age of the authors' tokens at the start of a phase. Tokens expire after 15 minutes.
const tokenAge = 4 * time.Minute

// author is an account that the benchmark posts from.
type author struct {
	email, password string
	api             *client.Client
}

// world holds the inputs of a load: the authors, the posts and the JSON request bodies.
type world struct {
	hosts    []string // host:port of each server, for dialing and for the Host header
	operator *client.Client
	authors  []author
	posts    []domain.ID
	bodies   [][]byte
	signedIn time.Time
}

// ReadTexts returns the comment texts in YouTube comment files. It calls each to open a file and pass it to do.
func ReadTexts(files []string, each func(name string, do func(io.Reader) error) error) (texts []string, err error) {
	for _, name := range files {
		err := each(name, func(f io.Reader) error {
			rows, _, err := youtube.Read(f)
			for _, r := range rows {
				texts = append(texts, r.Text)
			}
			return err
		})
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	if len(texts) == 0 {
		return nil, errors.New("the files contain no comments to send")
	}
	return texts, nil
}

// newWorld signs in the fixture's authors. If the fixture is empty, it first creates the authors and the posts.
// It does neither if no phase needs them.
func newWorld(ctx context.Context, urls []string, operator *client.Client, o Options, fx *fixture) (*world, error) {
	w := &world{operator: operator, posts: fx.Posts}
	for _, url := range urls {
		w.hosts = append(w.hosts, strings.TrimPrefix(url, "http://"))
	}
	for _, t := range o.Texts {
		b, err := json.Marshal(map[string]string{"text": t})
		if err != nil {
			return nil, err
		}
		w.bodies = append(w.bodies, b)
	}
	if !o.usesForum() {
		return w, nil
	}
	if len(fx.Posts) == 0 { // an interrupted attempt may have left accounts behind
		fx.Name = randomName()
		fx.Authors = o.Users
	}
	for i := range fx.Authors {
		api, err := client.New(urls[i%len(urls)], client.Options{})
		if err != nil {
			return nil, err
		}
		w.authors = append(w.authors, author{fmt.Sprintf("%s-%d@example.org", fx.Name, i), fx.Password, api})
	}
	if len(fx.Posts) > 0 {
		return w, w.signIn(ctx)
	}
	fmt.Fprintf(o.Log, "signing up %s, writing %s\n", plural(o.Users, "author"), plural(o.Posts, "post"))
	if err := w.populate(ctx, fx.Name, o.Posts); err != nil {
		return nil, err
	}
	fx.Posts = w.posts
	return w, nil
}

// randomName returns a name that no earlier run on the same server has used.
func randomName() string { return "bench-" + strings.ToLower(rand.Text()[:10]) }

// greetings are each author's first comments. Once they are approved, the authors are established members, so the rules
// do not take the load, in which they all send the same texts, for a raid by new accounts.
var greetings = [...]string{"Good morning to you all.", "That was worth reading.", "I agree with the first part.",
	"Thanks for explaining it.", "Which year was that?", "The ending surprised me.", "We tried it at work.",
	"It rained here today.", "My sister said the same.", "See you next week."}

// populate signs up the authors, and writes the greetings and the posts.
func (w *world) populate(ctx context.Context, name string, posts int) error {
	err := w.each(func(i int, a author) error {
		_, err := a.api.SignUp(ctx, a.email, a.password, fmt.Sprintf("Bench %d", i))
		return err
	})
	if err != nil {
		return fmt.Errorf("signing up: %w", err)
	}
	if err := w.signIn(ctx); err != nil {
		return err
	}
	if err := w.greet(ctx); err != nil {
		return fmt.Errorf("writing the first comments: %w", err)
	}
	return w.writePosts(ctx, name, posts) // only now, because their texts are nearly the same too
}

// greet has every author post the greetings, and waits for the decisions.
func (w *world) greet(ctx context.Context) error {
	post, err := w.authors[0].api.CreatePost(ctx, "", "Welcome", "Say hello here.")
	if err != nil {
		return err
	}
	before, err := w.awaitDecided(ctx, 0)
	if err != nil {
		return err
	}
	err = w.each(func(_ int, a author) error {
		for _, text := range greetings {
			if _, err := a.api.CreateComment(ctx, "", post.ID, domain.ID{}, text); err != nil {
				return err
			}
		}
		return nil
	})
	if err == nil {
		_, err = w.awaitDecided(ctx, decidedOf(before)+uint64(len(w.authors)*len(greetings)))
	}
	return err
}

// host returns the address of a worker's server.
func (w *world) host(worker int) string { return w.hosts[worker%len(w.hosts)] }

// each calls do for every author. It limits concurrency, because password hashing is expensive in memory and CPU time.
func (w *world) each(do func(i int, a author) error) error {
	errs := make([]error, len(w.authors))
	slots := make(chan struct{}, 4)
	var wg sync.WaitGroup
	for i, a := range w.authors {
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			errs[i] = do(i, a)
		})
	}
	wg.Wait()
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// signIn renews the authors' tokens if they are older than tokenAge.
func (w *world) signIn(ctx context.Context) error {
	if time.Since(w.signedIn) < tokenAge {
		return nil
	}
	err := w.each(func(_ int, a author) error { return a.api.SignIn(ctx, a.email, a.password) })
	if err != nil {
		return fmt.Errorf("signing in: %w", err)
	}
	w.signedIn = time.Now()
	return nil
}

func (w *world) writePosts(ctx context.Context, name string, n int) error {
	for i := range n {
		a := w.authors[i%len(w.authors)]
		p, err := a.api.CreatePost(ctx, fmt.Sprintf("%s-%d", name, i), fmt.Sprintf("Thread %d", i),
			"A thread for the load generator.")
		if err != nil {
			return fmt.Errorf("writing a post: %w", err)
		}
		w.posts = append(w.posts, p.ID)
	}
	return nil
}

// awaitDecided waits until nothing is pending and at least n comments are decided, and returns the totals. It fails
// after 30 seconds without progress.
func (w *world) awaitDecided(ctx context.Context, n uint64) (domain.Totals, error) {
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	last := uint64(0)
	moved := time.Now()
	for {
		t, err := w.operator.Stats(ctx)
		if err != nil {
			return t, err
		}
		done := decidedOf(t)
		if t.Comments["pending"] == 0 && t.Posts["pending"] == 0 && done >= n {
			return t, nil
		}
		if done != last {
			last = done
			moved = time.Now()
		}
		if time.Since(moved) > 30*time.Second {
			return t, fmt.Errorf("moderation has stalled: %d decided and %d pending of %d comments", done,
				t.Comments["pending"], n)
		}
		select {
		case <-ctx.Done():
			return t, ctx.Err()
		case <-tick.C:
		}
	}
}

// ticketsQuiet is how long the number of tickets must stay the same before they count as drained.
const ticketsQuiet = 100 * time.Millisecond

// awaitDrained is like awaitDecided, but also waits for the tickets of held comments, which follow the decisions. It
// returns the time of the last change that it saw.
func (w *world) awaitDrained(ctx context.Context, n uint64) (t domain.Totals, at time.Time, err error) {
	t, err = w.awaitDecided(ctx, n)
	for at = time.Now(); err == nil; at = time.Now() {
		before := t.Tickets
		pause(ctx, ticketsQuiet)
		if t, err = w.operator.Stats(ctx); maps.Equal(t.Tickets, before) {
			break
		}
	}
	return t, at, err
}

func decidedOf(t domain.Totals) uint64 {
	return t.Comments["approved"] + t.Comments["rejected"] + t.Comments["held"]
}

// disableRateLimit disables the spam rule's per-author rate limit, and returns a function that restores it. A few
// authors send the whole load, so the limit would hold all of it. Every rule still evaluates every comment.
func disableRateLimit(ctx context.Context, operator *client.Client) (restore func() error, err error) {
	none := func() error { return nil }
	rules, err := operator.Rules(ctx)
	if err != nil {
		return none, err
	}
	for _, r := range rules {
		if r.Name != "spam" || r.Active == "" {
			continue
		}
		config := map[string]json.RawMessage{}
		if err := json.Unmarshal(r.Config, &config); err != nil {
			return none, err
		}
		config["rate"] = json.RawMessage(`{"items":0}`)
		lifted, err := json.Marshal(config)
		if err != nil {
			return none, err
		}
		change := client.RuleChange{Active: r.Active, Config: lifted, OnFailure: r.OnFailure, Scope: r.Scope}
		now, err := operator.SetRule(ctx, r.Name, r.ETag, change)
		if err != nil {
			return none, fmt.Errorf("rule spam: %w", err)
		}
		return func() error {
			change.Config = r.Config
			_, err := operator.SetRule(context.WithoutCancel(ctx), r.Name, now.ETag, change)
			return err
		}, nil
	}
	return none, nil
}
