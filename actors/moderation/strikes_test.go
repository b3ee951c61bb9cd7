package moderation

import (
	"testing"
	"time"

	"ticketing/domain"
)

func TestStrikeOfAnItem(t *testing.T) {
	day := func(n int) time.Time { return time.Date(2026, 1, n, 0, 0, 0, 0, time.UTC) }
	strike := func(rev uint32, ticket byte, weight, at int) domain.Decision {
		return domain.Decision{Rev: rev, Status: domain.Rejected, By: domain.ID{1}, Ticket: domain.ID{ticket},
			At: day(at), Policy: domain.PolicyRef{ID: "p", Weight: weight}, Basis: domain.DecisionBasis{Strike: true}}
	}
	approval := func(rev uint32) domain.Decision { return domain.Decision{Rev: rev, Status: domain.Approved} }
	for _, tc := range []struct {
		name       string
		decisions  []domain.Decision
		points, at int
	}{
		{"removed", []domain.Decision{approval(1), strike(1, 1, 2, 10)}, 2, 10},
		{"expired", []domain.Decision{strike(1, 1, 2, 5)}, 0, 0},
		{"approved on appeal or by a recall", []domain.Decision{strike(1, 1, 2, 10), approval(1)}, 0, 0},
		{"queued by a recall", []domain.Decision{strike(1, 1, 2, 10), {Rev: 1, Status: domain.Held}}, 0, 0},
		{"appeal denied", []domain.Decision{strike(1, 1, 2, 10), strike(1, 2, 2, 20)}, 2, 10},
		{"appeal denied after the expiry", []domain.Decision{strike(1, 1, 2, 3), strike(1, 2, 2, 20)}, 0, 0},
		{"edited afterward", []domain.Decision{strike(1, 1, 2, 10), approval(2)}, 2, 10},
		{"two revisions", []domain.Decision{strike(1, 1, 1, 10), strike(2, 2, 3, 12)}, 3, 12},
		{"one report about two revisions, appealed",
			[]domain.Decision{strike(1, 1, 2, 10), approval(2), strike(2, 1, 2, 10), approval(2)}, 0, 0},
	} {
		got, ok := strikeOf(tc.decisions, day(5))
		if ok != (tc.points > 0) || got.Policy.Weight != tc.points || ok && !got.At.Equal(day(tc.at)) {
			t.Errorf("%s: %v, %d points at %v", tc.name, ok, got.Policy.Weight, got.At)
		}
	}
}
