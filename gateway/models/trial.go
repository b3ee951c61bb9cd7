package models

import (
	"cmp"
	"encoding/base64"
	"encoding/json/v2"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const (
	defaultTrialSize    = 50
	maxDisagreements    = 50
	maxTrialConcurrency = 8
	maxFailuresInARow   = 4
	stepTime            = 2 * time.Second // after this, a step starts no more calls
)

// A trial compares a model's answers with past human decisions. It advances in steps of one request each, and its whole
// state travels in the cursor. A slow model therefore cannot exceed a request's deadline, any node can run the next
// step, and the calls stop when the client does.
//
// The cursor is not signed: it can only select among the decisions that the operator may sample anyway.
type trial struct {
	Request  domain.Digest // of the settings that determine the answers
	Pending  []domain.ID
	Failures int // in a row
	Result   api.ModelTrial
}

func requestDigest(s *domain.ModelSettings) domain.Digest {
	return domain.DigestOf(fmt.Appendf(nil, "%q %q %d %t",
		[]string{s.Format, s.URL, s.Model, s.Policy, s.ReasoningEffort}, s.Categories,
		[]int{s.Threshold, s.MaxTokens, s.MaxTextBytes}, s.SendImages))
}

func parseCursor(cursor string) (t trial, err error) {
	data, err := base64.RawURLEncoding.DecodeString(cursor)
	if err != nil || json.Unmarshal(data, &t) != nil || len(t.Pending) > domain.MaxReviewedSamples {
		return t, domain.InvalidField("cursor", "The cursor is not from a policy trial.")
	}
	return t, nil
}

// report returns the result so far, with a cursor if the trial continues.
func (t *trial) report() (api.ModelTrial, error) {
	r := t.Result
	c := t.Result.Confusion.Confusion
	r.Done = r.Total - len(t.Pending)
	r.Confusion = api.Confusion{Confusion: c, Precision: c.Precision(), Recall: c.Recall(), F1: c.F1()}
	r.Agreement = float64(c.TruePositive+c.TrueNegative) / float64(max(c.Total(), 1))
	if !t.running() {
		return r, nil
	}
	data, err := json.Marshal(t)
	r.Next = base64.RawURLEncoding.EncodeToString(data)
	return r, domain.Wrap("gateway.trialCursor", err)
}

func (t *trial) running() bool { return len(t.Pending) > 0 && t.Failures < maxFailuresInARow }

// record counts the answer about one sample.
func (t *trial) record(sample *domain.ReviewedSample, answer *domain.ModelAnswer) {
	t.Failures++
	if answer.Failure == "" {
		t.Failures = 0
	}
	r := &t.Result
	if answer.Verdict == domain.ModelUnknown {
		r.Unknown, r.LastError = r.Unknown+1, cmp.Or(answer.Rationale, r.LastError)
		return
	}
	violation := answer.Verdict == domain.ModelViolation
	rejected := sample.Human == domain.Rejected
	r.Confusion.Add(violation, rejected)
	if violation != rejected && len(r.Disagreements) < maxDisagreements {
		r.Disagreements = append(r.Disagreements, api.ModelDisagreement{
			Decision:  sample.Decision,
			Human:     sample.Human,
			Excerpt:   web.Excerpt(strings.TrimSpace(sample.Item.Title + "\n" + sample.Item.Text)),
			Labels:    answer.Labels,
			Rationale: answer.Rationale,
		})
	}
}

// stepTrial starts a trial of size decisions or continues the one in cursor, and runs it for about stepTime.
func (g *Handlers) stepTrial(c *edge.Call, draft domain.ModelDraft, size int, cursor string) (api.ModelTrial, error) {
	draft.Settings.Enabled = false
	if err := draft.Settings.Validate(); err != nil {
		return api.ModelTrial{}, err
	}
	t, samples, err := g.openTrial(c, &draft, size, cursor)
	if err != nil {
		return api.ModelTrial{}, err
	}
	for deadline := g.Now().Add(stepTime); t.running(); {
		if err := g.askBatch(c, draft, &t, samples); err != nil {
			return api.ModelTrial{}, err
		}
		if g.Now().After(deadline) {
			break
		}
	}
	return t.report()
}

// openTrial returns the state of a new or continued trial, and the decisions that it may ask about.
func (g *Handlers) openTrial(c *edge.Call, draft *domain.ModelDraft, size int, cursor string) (
	t trial, samples []domain.ReviewedSample, err error,
) {
	request := requestDigest(&draft.Settings)
	if cursor != "" {
		if t, err = parseCursor(cursor); err != nil {
			return t, nil, err
		} else if t.Request != request {
			return t, nil, domain.Errorf(domain.Conflict,
				"The model or policy changed during the trial. Start it again.")
		}
		size = domain.MaxReviewedSamples // moderators may have made newer decisions since the start
	} else if size < 1 || size > domain.MaxReviewedSamples {
		return t, nil, domain.InvalidField("size", "The sample size must be from 1 to %d.", domain.MaxReviewedSamples)
	}
	samples, err = g.Services.Models.ReviewedSamples(c.Context(), &draft.Settings, size)
	if err != nil || cursor != "" {
		return t, samples, domain.Wrap("gateway.reviewedSamples", err)
	}
	t.Request = request
	t.Result.Total = len(samples)
	for _, s := range slices.Backward(samples) { // oldest first, before newer decisions push them out of the samples
		t.Pending = append(t.Pending, s.Decision)
	}
	g.audit(c, "policy trial started", draft.Name, slog.String("url", draft.Settings.URL),
		slog.Int("items", len(samples)))
	return t, samples, nil
}

// askBatch asks about the next pending decisions concurrently.
func (g *Handlers) askBatch(c *edge.Call, draft domain.ModelDraft, t *trial, samples []domain.ReviewedSample) error {
	var batch []*domain.ReviewedSample
	for len(t.Pending) > 0 && len(batch) < min(draft.Settings.Concurrency, maxTrialConcurrency) {
		i := slices.IndexFunc(samples, func(s domain.ReviewedSample) bool { return s.Decision == t.Pending[0] })
		if i >= 0 {
			batch = append(batch, &samples[i])
		} else {
			t.Result.Unknown++
		}
		t.Pending = t.Pending[1:]
	}
	ctx := c.Context()
	answers := make([]domain.ModelAnswer, len(batch))
	errs := g.RunConcurrently(len(batch), func(i int) (err error) {
		answers[i], err = g.ask(ctx, draft, &batch[i].Item)
		return err
	})
	if err := cmp.Or(errs...); err != nil {
		return err
	}
	for i, sample := range batch {
		t.record(sample, &answers[i])
	}
	return nil
}
