package tickets

import (
	"testing"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

func TestApprovalWithAReviewIsQueued(t *testing.T) {
	d := newHarness(t)
	decision := domain.Decision{ID: domain.NewID(0, d.at, 1), Kind: domain.KindPost, Subject: domain.NewID(0, d.at, 2),
		Rev: 1, Author: domain.NewID(0, d.at, 3), Status: domain.Approved, Review: true}
	d.decided(decision)
	var queued bool
	err := d.actors[Name].Read(func(v *shard.View) error {
		queued = v.Has(openKey(decision.Author, domain.TicketReport, decision.Subject))
		return nil
	})
	if err != nil || !queued {
		t.Errorf("the content was not queued: %v", err)
	}
}
