package modelclient

import (
	"cmp"
	"context"
	"errors"
	"runtime"
	"slices"

	"ticketing/internal/models/localmodel"
)

// maxWaiting is how many texts may wait for the local model. Further ones fail at once.
const maxWaiting = 128

// swearingScore is the profanity score from which swearing explains a high toxicity score.
const swearingScore = 0.5

// A Scorer is a [localmodel.Model].
type Scorer interface {
	Score(ctx context.Context, q localmodel.Request) (localmodel.Result, error)
	Embed(text string) ([]byte, error)
}

// A LocalModel limits a model to half of the CPUs, which leaves the rest to requests and Raft.
type LocalModel struct {
	scorer            Scorer
	running, admitted chan struct{}
}

// NewLocalModel returns the value for [Client.Local].
func NewLocalModel(s Scorer) *LocalModel {
	workers := max(1, runtime.GOMAXPROCS(0)/2)
	return &LocalModel{s, make(chan struct{}, workers), make(chan struct{}, workers+maxWaiting)}
}

// Score waits for a turn and scores a text. Its errors are as for [Client.Classify]. m may be nil.
func (m *LocalModel) Score(ctx context.Context, q localmodel.Request) (r localmodel.Result, err error) {
	if m == nil {
		return r, failure(Unreachable, "This node has no local model. Start every node with --models.local, or "+
			"disable the model.")
	}
	select {
	case m.admitted <- struct{}{}:
		defer func() { <-m.admitted }()
	default:
		return r, failure(Overloaded, "Too many texts are waiting for the local model.")
	}
	select {
	case m.running <- struct{}{}:
		defer func() { <-m.running }()
		r, err = m.scorer.Score(ctx, q)
	case <-ctx.Done():
		err = ctx.Err()
	}
	switch {
	case err == nil || errors.Is(err, context.Canceled):
		return r, err
	case errors.Is(err, context.DeadlineExceeded):
		return r, failure(Timeout, "The local model did not finish in time.")
	}
	return r, failure(ServerError, "The local model failed: %v.", err)
}

// Embed returns the embedding of a text at once. The caller limits its own use of the CPU.
func (m *LocalModel) Embed(text string) ([]byte, error) { return m.scorer.Embed(text) }

// scoreLocally scores a text or, in a crisis, its parts about others. The embedding is always that of the whole text.
func (c *Client) scoreLocally(ctx context.Context, e *Endpoint, text Text) (r localmodel.Result, err error) {
	q := localmodel.Request{Text: text.Body, Locale: text.Language, Threshold: e.Threshold, Exact: !text.Estimate}
	if !text.Crisis {
		q.Embed = text.Embed
		return c.Local.Score(ctx, q)
	}

	q.Text = aboutOthers(text.Body)
	r, err = c.Local.Score(ctx, q)
	if err != nil {
		return r, err
	}

	if q.Text == "" {
		r.Scores = localmodel.Outputs{}
	}
	if text.Embed {
		r.Embedding, err = c.Local.Embed(text.Body)
	}
	return r, err
}

// classifyLocally sets the answer's score from all labels, whichever count: a text that a rule holds for swearing must
// not be released only because swearing is no violation here.
func (c *Client) classifyLocally(ctx context.Context, e *Endpoint, text Text) (Answer, error) {
	shift := ruleShift(text.RuleScore)
	if text.Crisis {
		shift = 0 // the model reads only a part of what the rule has scored
	}
	text.Estimate = text.Estimate && shift <= 0 // an estimate must not be raised to a violation

	if e.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, e.Timeout)
		defer cancel()
	}
	r, err := c.scoreLocally(ctx, e, text)
	if err != nil {
		return Answer{}, err
	}
	scores := map[string]float64{}
	for i, name := range localmodel.Labels {
		scores[name] = shifted(name, r.Scores[i], shift)
	}
	answer := scoredAnswer(scores, func(l Label) bool {
		if text.AllowSwearing && l.Name == "toxicity" && scores["profanity"] >= swearingScore {
			return false
		}

		counts := (len(e.Categories) == 0 && l.Name != "profanity" && l.Name != "severe_toxicity") ||
			slices.ContainsFunc(e.Categories, func(name string) bool { return labelName(name) == l.Name })
		excused := text.Crisis && excusedInCrisis(l.Name)
		if !counts || excused || l.Score < cmp.Or(e.Threshold, localmodel.Threshold) {
			return false
		}
		return l.Name != "spam" || text.AllowsAds == nil || !text.AllowsAds()
	})
	if r.Partial && answer.Outcome == Clean {
		answer = unknown("The text is too long to read in full. The parts that were read have no violation.")
	}
	answer.Model = localmodel.Name
	answer.Billable = true
	answer.Embedding = r.Embedding
	return answer, nil
}
