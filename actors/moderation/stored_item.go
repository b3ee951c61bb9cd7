package moderation

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// storedItem returns a revision of external content and its standing decision, given the ID of any decision about that
// revision.
func (s *service) storedItem(v *shard.View, q *byID) (k domain.KeptText, err error) {
	r, err := s.decision(v, q)
	if err != nil {
		return k, err
	}

	d := &r.Decision
	first := domain.Decision{}
	var e storedEvidence
	v.Get(decisionKey(d.Author, d.Subject, d.Rev, 0), &first)
	if !v.Get(evidenceKey(first.ID), &e) || e.Outside == nil {
		return k, domain.Errorf(domain.NotFound, "Content not found.")
	}

	k.Text = e.Outside.WithContent(&e.Item)
	k.Decision = lastDecision(v, d.Author, d.Subject, d.Rev)
	return k, nil
}

// Kept implements domain.ModerationService.
func (c Client) Kept(ctx context.Context, decision domain.ID) (domain.KeptText, error) {
	return system.Query[domain.KeptText](ctx, c.sys, Name, decision.Slot(), opKept, &byID{decision})
}
