package moderation

import (
	"context"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// The samples of shadows and backtests outlast the content that they show. From [domain.Format6] on, a stored sample
// therefore has a reference to a decision in place of its text, and [Client.LoadExcerpts] reads the text from that
// decision's evidence, which is erased together with the content.

const opExcerpts = 181

const (
	excerptRefPrefix = "\x00decision:"
	deletedExcerpt   = "[deleted]"
)

// ExcerptRef returns what a stored sample has in place of the text that a decision is about.
func ExcerptRef(decision domain.ID) string { return excerptRefPrefix + decision.String() }

// sampled returns the item as the samples of shadows store it.
func sampled(tx *shard.Tx, item *domain.Item, decision domain.ID, j *domain.Judgement) *domain.Item {
	if len(j.Shadows) == 0 || tx.Format() < domain.Format6 {
		return item
	}
	ref := *item
	ref.Title, ref.Text = "", ExcerptRef(decision)
	return &ref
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
}

type excerpt struct {
	Author  domain.ID `cbor:"1,keyasint"`
	Subject domain.ID `cbor:"2,keyasint"`
	Text    string    `cbor:"3,keyasint,omitempty"`
	Deleted bool      `cbor:"4,keyasint,omitempty"`
}

// excerpts resolves references. For a sample that was stored with its text, it only checks for deletion.
func (s *service) excerpts(v *shard.View, q *excerptsQuery) ([]excerpt, error) {
	all := slices.Clone(q.Excerpts)
	for i := range all {
		x := &all[i]
		ref, isRef := strings.CutPrefix(x.Text, excerptRefPrefix)
		if id, err := domain.ParseID(ref); isRef && err == nil && id.Slot() == x.Author.Slot() {
			e, ok := storedInput(v, id)
			x.Text, x.Deleted = e.Item.Excerpt(q.Bytes), !ok || e.Item.ID != x.Subject
			continue
		}
		decisions, _ := s.decisions(v, &bySubject{x.Author, x.Subject})
		x.Deleted = slices.ContainsFunc(decisions, func(d domain.Decision) bool {
			var e storedEvidence
			return v.Get(evidenceKey(d.ID), &e) && e.Gone
		})
	}
	return all, nil
}

// LoadExcerpts replaces the references in samples with the first bytes of the content, and blanks out the samples of
// deleted content. It requires format 6.
func (c Client) LoadExcerpts(ctx context.Context, samples []Sample, bytes int) error {
	shards := len(c.sys.Shards(Name))
	byShard := map[int][]Sample{}
	for _, s := range samples {
		if n := s.Author.Slot().Shard(shards); *s.Text != "" && !s.Author.IsZero() {
			byShard[n] = append(byShard[n], s)
		}
	}
	for n, group := range byShard {
		q := excerptsQuery{Bytes: bytes}
		for _, s := range group {
			q.Excerpts = append(q.Excerpts, excerpt{Author: s.Author, Subject: s.Subject, Text: *s.Text})
		}
		loaded, err := system.Query[[]excerpt](ctx, c.sys, Name, slotOf(n, shards), opExcerpts, &q)
		if err != nil {
			return domain.Wrap("moderation.LoadExcerpts", err)
		}
		for i, s := range group {
			if *s.Text = loaded[i].Text; loaded[i].Deleted {
				*s.Text = deletedExcerpt
				for _, reason := range s.Reasons {
					*reason = ""
				}
			}
		}
	}
	return nil
}

// LoadShadowExcerpts is [Client.LoadExcerpts] for the result of [Client.Stats].
func (c Client) LoadShadowExcerpts(ctx context.Context, stats []domain.VersionStats) error {
	var samples []Sample
	for i := range stats {
		for k := range stats[i].Samples {
			s := &stats[i].Samples[k]
			samples = append(samples, Sample{s.Author, s.Subject, &s.Text, []*string{&s.ActualWhy, &s.ShadowWhy}})
		}
	}
	return c.LoadExcerpts(ctx, samples, sampleBytes)
}
