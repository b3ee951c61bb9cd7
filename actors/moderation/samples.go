package moderation

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// The samples of shadows and backtests outlast the content that they show. A stored sample therefore has a reference to
// a decision in place of its text, and [Client.LoadExcerpts] reads the text from that decision's evidence, which is
// erased together with the content.

const (
	excerptRefPrefix = "\x00decision:"
	deletedExcerpt   = "[deleted]"
)

// ExcerptRef returns what a stored sample has in place of the text that a decision is about.
func ExcerptRef(decision domain.ID) string { return excerptRefPrefix + decision.String() }

// itemForSamples returns the item from which shadows' samples are taken: a copy whose text is a reference to the
// decision. Without shadows, it returns the item itself.
func itemForSamples(item *domain.Item, decision domain.ID, j *domain.Judgement) *domain.Item {
	if len(j.Shadows) == 0 {
		return item
	}
	ref := *item
	ref.Title = ""
	ref.Text = ExcerptRef(decision)
	return &ref
}

// countExternal is [ruleStats.count] for external content, whose samples have no title or text. Nobody can delete a
// stateless check, so its samples also give labels in place of reasons, which could quote it.
func (t *ruleStats) countExternal(tx *shard.Tx, key shard.Key, e *evaluation) {
	withoutText := *e.item
	withoutText.Title = ""
	withoutText.Text = ""

	j := e.judgement
	if len(j.Shadows) > 0 && e.source == statelessCheck {
		j.Outcomes = slices.Clone(j.Outcomes)
		j.Shadows = slices.Clone(j.Shadows)
		for i := range j.Outcomes {
			hideReason(&j.Outcomes[i])
		}
		for i := range j.Shadows {
			hideReason(&j.Shadows[i].RuleOutcome)
		}
	}
	t.count(tx, key, &withoutText, &j)
}

// hideReason replaces a rule's message, which may quote the content, with the rule's labels.
func hideReason(o *domain.RuleOutcome) {
	if o.Detail != "" {
		o.Detail = cmp.Or(strings.Join(o.Sure(), ", "), "not stored for a stateless check")
	}
}

// A Sample points to the fields of a stored sample that [Client.LoadExcerpts] changes.
type Sample struct {
	Author, Subject domain.ID
	Text            *string
	Reasons         []*string // of rules, which may quote the content
}

type excerptsQuery struct {
	Excerpts []excerpt `cbor:"1,keyasint"`
	Bytes    int       `cbor:"2,keyasint"`
	// Space, if set, makes content that has moved to another space count as deleted.
	Space string `cbor:"3,keyasint,omitempty"`
}

type excerpt struct {
	Author  domain.ID `cbor:"1,keyasint"`
	Subject domain.ID `cbor:"2,keyasint"`
	Text    string    `cbor:"3,keyasint,omitempty"`
	Deleted bool      `cbor:"4,keyasint,omitempty"`
}

// excerpts resolves references. For a sample that was stored with its text, it only checks the content.
func (s *service) excerpts(v *shard.View, q *excerptsQuery) ([]excerpt, error) {
	moved := func(e *storedEvidence) bool { return q.Space != domain.FirstSpace && e.Item.Space != q.Space }
	all := slices.Clone(q.Excerpts)
	for i := range all {
		x := &all[i]
		ref, isRef := strings.CutPrefix(x.Text, excerptRefPrefix)
		if id, err := domain.ParseID(ref); isRef && err == nil && id.Slot() == x.Author.Slot() {
			e, ok := storedInput(v, id)
			x.Text = e.Item.Excerpt(q.Bytes)
			x.Deleted = !ok || e.Item.ID != x.Subject || moved(&e)
			continue
		}
		decisions, _ := s.decisions(v, &bySubject{x.Author, x.Subject})
		x.Deleted = slices.ContainsFunc(decisions, func(d domain.Decision) bool {
			var e storedEvidence
			return v.Get(evidenceKey(d.ID), &e) && (e.Gone || moved(&e))
		})
	}
	return all, nil
}

// eachExcerpt calls fn with each sample and the first bytes of its content.
func (c Client) eachExcerpt(ctx context.Context, space string, samples []Sample, bytes int,
	fn func(Sample, *excerpt)) error {
	shards := len(c.sys.Shards(Name))
	byShard := map[int][]Sample{}
	for _, s := range samples {
		n := s.Author.Slot().Shard(shards)
		if !s.Author.IsZero() {
			byShard[n] = append(byShard[n], s)
		}
	}

	for n, group := range byShard {
		q := excerptsQuery{Bytes: bytes, Space: space}
		for _, s := range group {
			q.Excerpts = append(q.Excerpts, excerpt{Author: s.Author, Subject: s.Subject, Text: *s.Text})
		}
		loaded, err := system.Query[[]excerpt](ctx, c.sys, Name, slotOf(n, shards), opExcerpts, &q)
		if err != nil {
			return domain.Wrap("moderation.LoadExcerpts", err)
		}
		for i, s := range group {
			fn(s, &loaded[i])
		}
	}
	return nil
}

// LoadExcerpts replaces the references in samples with the first bytes of the content, and blanks out the samples of
// content that was deleted or has left the space. [domain.FirstSpace] stands for all spaces.
func (c Client) LoadExcerpts(ctx context.Context, space string, samples []Sample, bytes int) error {
	return c.eachExcerpt(ctx, space, samples, bytes, func(s Sample, x *excerpt) {
		*s.Text = x.Text
		if x.Deleted {
			*s.Text = deletedExcerpt
			for _, reason := range s.Reasons {
				*reason = ""
			}
		}
	})
}

func shadowSamples(stats ...domain.VersionStats) (samples []Sample) {
	for i := range stats {
		for k := range stats[i].Samples {
			s := &stats[i].Samples[k]
			samples = append(samples, Sample{s.Author, s.Subject, &s.Text, []*string{&s.ActualWhy, &s.ShadowWhy}})
		}
	}
	return samples
}

// BacktestSamples returns the samples in a report.
func BacktestSamples(r *domain.BacktestReport) (samples []Sample) {
	for _, list := range [][]domain.Sample{r.Caught, r.Released, r.Failures} {
		for i := range list {
			s := &list[i]
			samples = append(samples, Sample{s.Author, s.Subject, &s.Text, []*string{&s.Detail}})
		}
	}
	return samples
}

// LoadShadowExcerpts is [Client.LoadExcerpts] for the result of [Client.Stats].
func (c Client) LoadShadowExcerpts(ctx context.Context, space string, stats []domain.VersionStats) error {
	return c.LoadExcerpts(ctx, space, shadowSamples(stats...), sampleBytes)
}
