package moderation

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

// What was decided about an item before it was imported is a person's decision: no rule is asked, and backtests compare
// with it.
func TestBring(t *testing.T) {
	w := newWorld(t, hosttest.HoldAll)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	ann, by := w.author(0), domain.NewID(1, noon, 99)
	for i, status := range []domain.Status{domain.Approved, domain.Rejected} {
		c := domain.Comment{ID: domain.NewID(0, noon, uint64(i+1)), Post: domain.NewID(0, noon, 9), Author: ann,
			Text: "Well.", Content: domain.Content{Rev: 1, CreatedAt: noon}}
		c.Keep(&domain.Standing{By: by, Status: status})
		w.emit("comments", &domain.CommentCreated{Comment: c, By: by})
		if d := w.last(ann.ID, c.ID, 1); d.Status != status || d.By != by || len(d.Rules) > 0 || d.Reason != c.Reason {
			t.Errorf("%+v", d)
		}
	}
	page, err := w.Evidence(t.Context(), Query{Slot: ann.ID.Slot()})
	if err != nil || len(page.Cases) != 2 || page.Unseen != 0 {
		t.Fatalf("%+v, %v", page, err)
	}
	for _, c := range page.Cases {
		if !c.Human || c.Evidence.Item.Text != "Well." {
			t.Errorf("%+v", c)
		}
	}
}
