package moderation

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

// outsideText returns a Moderation API request: a stored item if keep is true, and otherwise a stateless check.
func outsideText(key string, keep bool) domain.JudgeText {
	return domain.JudgeText{Text: domain.OutsideText{Space: "game", Key: key, Text: "Hello.", Writer: "kim"}, Rev: 1,
		Keep: keep}
}

// judgeOne evaluates a text and returns its stored decision. For a stateless check, it derives one from the verdict.
func (w *world) judgeOne(text domain.JudgeText) (domain.Decision, error) {
	all, err := w.Client.Judge(w.t.Context(), domain.Meta{At: w.at}, []domain.JudgeText{text})
	if err != nil {
		return domain.Decision{}, err
	}
	if text.Keep {
		r, err := w.Client.record(w.t.Context(), all[0].Decision)
		return r.Decision, err
	}
	item := text.Item(w.at)
	d := domain.Decision{ID: all[0].Decision, Subject: item.ID, Author: item.Author.ID}
	if all[0].Action == domain.ActionHold {
		d.Status = domain.Held
	}
	return d, nil
}

// A stored item is evaluated only once, and its decision can be replayed. A stateless check stores only the author's
// counts.
func TestJudgeText(t *testing.T) {
	w := newWorld(t, hosttest.HoldAll)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	first, err := w.judgeOne(outsideText("1", true))
	if err != nil || first.Status != domain.Held || first.Kind != domain.KindText || first.ID.IsZero() {
		t.Fatalf("%+v, %v", first, err)
	}
	if second, err := w.judgeOne(outsideText("1", true)); err != nil || second.ID != first.ID {
		t.Errorf("judged again: %+v, %v", second, err)
	}
	kept, err := w.Kept(t.Context(), first.ID)
	if err != nil || kept.Text != outsideText("1", true).Text || kept.Decision.ID != first.ID {
		t.Errorf("%+v, %v", kept, err)
	}
	if r := w.replay(first.ID); !r.Same {
		t.Errorf("%+v", r)
	}
	check, err := w.judgeOne(outsideText("2", false))
	if err != nil || check.Status != domain.Held {
		t.Fatalf("%+v, %v", check, err)
	}
	if _, err := w.Kept(t.Context(), check.ID); domain.KindOf(err) != domain.NotFound {
		t.Errorf("the text of a check: %v", err)
	}
	if left, err := w.Decisions(t.Context(), check.Author, check.Subject); err != nil || len(left) != 0 {
		t.Errorf("%+v stays of a check, %v", left, err)
	}
	record, err := w.RecordIn(t.Context(), "game", first.Author, nil)
	if err != nil || check.Author != first.Author || record.Counts.Held != 2 {
		t.Errorf("%+v, %v", record, err)
	}
	if all, err := w.Record(t.Context(), first.Author, nil); err != nil || all.Counts != record.Counts {
		t.Errorf("on the whole server: %+v, %v", all, err)
	}
}
