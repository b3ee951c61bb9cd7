package moderation

import (
	"testing"

	"ticketing"
	"ticketing/plugins/host/hosttest"
)

// What was decided about an item before it was imported is a person's decision: no rule is asked, and backtests compare
// with it.
func TestBring(t *testing.T) {
	w := newWorld(t, hosttest.HoldAll)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	ann, by := w.author(0), ticketing.NewID(1, noon, 99)
	for i, status := range []ticketing.Status{ticketing.Approved, ticketing.Rejected} {
		c := ticketing.Comment{ID: ticketing.NewID(0, noon, uint64(i+1)), Post: ticketing.NewID(0, noon, 9), Author: ann,
			Text: "Well.", Content: ticketing.Content{Rev: 1, CreatedAt: noon}}
		c.Keep(&ticketing.Standing{By: by, Status: status})
		w.emit("comments", &ticketing.CommentCreated{Comment: c, By: by})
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
