package bench

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/rules"
)

// Generations holds the median latencies of rule changes on an otherwise idle cluster, in milliseconds.
type Generations struct {
	Changes  int     `json:"changes"`
	Compiled Live    `json:"compiled"` // with a module that every node has already compiled
	Fresh    Live    `json:"fresh"`    // with a module that is new to every node
	UploadMs float64 `json:"uploadMs"` // uploading and validating the new module
}

// Live holds the latencies of a rule change, measured from when its request is sent.
type Live struct {
	AnsweredMs float64 `json:"answeredMs"` // until the response confirms that every shard has the generation
	// JudgedMs ends when the new generation has evaluated comments that were sent through every node after the
	// response.
	JudgedMs float64 `json:"judgedMs"`
}

// generations times a config change and a module change, each the given number of times.
func (b *bencher) generations(ctx context.Context, times int) (*Generations, error) {
	if err := b.w.signIn(ctx); err != nil {
		return nil, err
	}
	g := &Generations{Changes: times}
	var compiled, fresh changeLatencies
	var uploads []float64
	for range times {
		if err := b.change(ctx, &compiled, nil); err != nil {
			return nil, err
		}
		module := withNewDigest(rules.Builtin()[0].Module)
		begin := time.Now()
		v, _, err := b.w.operator.Upload(ctx, rules.Builtin()[0].Name, module)
		if err != nil {
			return nil, fmt.Errorf("uploading a module: %w", err)
		}
		uploads = append(uploads, millis(time.Since(begin)))
		if err := b.change(ctx, &fresh, &v.Digest); err != nil {
			return nil, err
		}
	}
	g.Compiled, g.Fresh, g.UploadMs = compiled.medians(), fresh.medians(), medianOf(uploads)
	return g, nil
}

// withNewDigest returns an equivalent module with a new digest, by appending a custom section with random content.
func withNewDigest(module []byte) []byte {
	name := "bench"
	content := rand.Text()
	section := append([]byte{byte(len(name))}, name...)
	section = append(section, content...)
	out := append([]byte(nil), module...)
	return append(append(out, 0, byte(len(section))), section...)
}

// changeLatencies collects the latencies of one kind of rule change, in milliseconds.
type changeLatencies struct{ answered, judged []float64 }

func (l *changeLatencies) medians() Live { return Live{medianOf(l.answered), medianOf(l.judged)} }

// change creates a generation by changing the first built-in rule's config, and its module unless module is nil. It
// waits until the generation is in effect, and adds the latencies to l.
func (b *bencher) change(ctx context.Context, l *changeLatencies, module *domain.Digest) error {
	op := b.w.operator
	r, err := op.Rule(ctx, rules.Builtin()[0].Name)
	if err != nil {
		return err
	}
	c := client.RuleChange{Active: r.Active, OnFailure: r.OnFailure, Scope: r.Scope}
	if module != nil {
		c.Active = module.String()
	}
	if c.Config, err = withTerm(r.Config); err != nil {
		return err
	}
	begin := time.Now()
	now, err := op.SetRule(ctx, r.Name, r.ETag, c)
	if err != nil {
		return fmt.Errorf("rule %s: %w", r.Name, err)
	}
	answered := time.Since(begin)
	if err := b.verifyGeneration(ctx, now.Generation); err != nil {
		return err
	}
	l.answered, l.judged = append(l.answered, millis(answered)), append(l.judged, millis(time.Since(begin)))
	return nil
}

// withTerm adds a random word to a blocklist config, replacing the word from any earlier call.
func withTerm(config json.RawMessage) (json.RawMessage, error) {
	const label = "bench"
	c := map[string]json.RawMessage{}
	if err := json.Unmarshal(config, &c); err != nil {
		return nil, err
	}
	var match, kept []map[string]any
	if err := json.Unmarshal(c["match"], &match); err != nil {
		return nil, err
	}
	for _, m := range match {
		if m["label"] != label {
			kept = append(kept, m)
		}
	}
	kept = append(kept, map[string]any{
		"label":  label,
		"action": "hold",
		"detail": "It contains a word that nobody uses.",
		"words":  []string{rand.Text()},
	})
	b, err := json.Marshal(kept)
	if err != nil {
		return nil, err
	}
	c["match"] = b
	return json.Marshal(c)
}

// probeComments is the number of comments that check a new generation. It is enough to reach every node and most
// shards.
const probeComments = 24

// verifyGeneration posts comments through every node and waits for their decisions. It fails if an older generation
// evaluated any of them.
func (b *bencher) verifyGeneration(ctx context.Context, generation uint64) error {
	errs := make(chan error, probeComments)
	for i := range probeComments {
		go func() { errs <- b.probeGeneration(ctx, i, generation) }()
	}
	var err error
	for range probeComments {
		err = errors.Join(err, <-errs)
	}
	return err
}

func (b *bencher) probeGeneration(ctx context.Context, i int, generation uint64) error {
	a := b.w.authors[i%len(b.w.authors)]
	c, err := a.api.CreateComment(ctx, "", b.w.posts[i%len(b.w.posts)], domain.ID{}, "Is this judged by the new rules?")
	if err != nil {
		return err
	}
	t := time.NewTicker(pollEvery)
	defer t.Stop()
	for begin := time.Now(); time.Since(begin) < sampleExpiry; {
		ds, err := b.w.operator.Decisions(ctx, c.ID)
		if err != nil && domain.KindOf(err) != domain.NotFound {
			return err
		}
		if len(ds) > 0 && ds[0].Generation < generation {
			return fmt.Errorf(
				"a comment was evaluated by generation %d after generation %d went live", ds[0].Generation, generation)
		}
		if len(ds) > 0 {
			return nil
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-t.C:
		}
	}
	return fmt.Errorf("a comment was not evaluated within %v", sampleExpiry)
}

func millis(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
