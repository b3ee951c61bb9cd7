package rollout

import (
	"bytes"
	"context"
	"slices"
	"sync"

	"ticketing/domain"
)

// Drafts is the [domain.DraftService] of a node.
type Drafts struct {
	rules *Controller

	mu      sync.Mutex
	applied uint64          // the index of the local control replica at which marked was valid
	marked  map[string]bool // by the slug of a space
}

var _ domain.DraftService = (*Drafts)(nil)

// NewDrafts returns the service for a controller's rules.
func NewDrafts(rules *Controller) *Drafts { return &Drafts{rules: rules, marked: map[string]bool{}} }

// CheckDraft implements domain.DraftService.
func (d *Drafts) CheckDraft(ctx context.Context, c domain.CheckDraft) ([]domain.DraftNote, error) {
	return d.rules.moderation.CheckDraft(ctx, c)
}

// HasMarkedRules implements domain.DraftService.
func (d *Drafts) HasMarkedRules(space *domain.Space) bool {
	if space == nil {
		space = &domain.Space{Slug: domain.FirstSpace}
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	if applied := d.rules.control.Applied(); applied != d.applied {
		d.applied = applied
		clear(d.marked)
	}

	marked, known := d.marked[space.Slug]
	if !known {
		marked = d.readMarks(space.Slug)
		d.marked[space.Slug] = marked
	}
	return marked
}

// readMarks returns false after an error, because authors can then simply send.
func (d *Drafts) readMarks(slug string) bool {
	rules, err := d.rules.control.KnownRulesIn(slug)
	return err == nil && slices.ContainsFunc(rules, isMarked)
}

// isMarked reports whether a rule, or one of the builder's rules in it, speaks before sending.
func isMarked(r domain.Rule) bool {
	if r.Active.IsZero() {
		return false
	}

	hasMark := func(config []byte) bool {
		return bytes.Contains(config, []byte("beforeSending")) && decodeConditions(r.Name, config).SpeaksBeforeSending()
	}
	return r.BeforeSending || hasMark(r.Config) || (r.Canary != nil && hasMark(r.Canary.Config))
}
