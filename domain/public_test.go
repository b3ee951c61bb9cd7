package domain

import (
	"testing"
	"time"
)

func TestPublicHidesTheTimeOfAnUnpublishedEdit(t *testing.T) {
	created := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	first, second := created.Add(time.Hour), created.Add(2*time.Hour)
	m := Comment{Content: Content{Rev: 1, ShownRev: 1, Status: Approved, CreatedAt: created}}
	expect := func(what string, edited, modified time.Time) {
		t.Helper()
		if public, _ := m.Public(); !public.EditedAt.Equal(edited) || !public.ModifiedAt().Equal(modified) {
			t.Errorf("%s: edited %v, modified %v; want %v, %v", what, public.EditedAt, public.ModifiedAt(), edited, modified)
		}
	}
	m.Edit(first)
	expect("an unpublished first edit", time.Time{}, created)
	m.Publish()
	expect("a published edit", first, first)
	m.Edit(second)
	expect("an unpublished edit after a published one", created, created)
}
