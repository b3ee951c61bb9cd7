package moderation

import (
	"fmt"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

var recaller = domain.Principal{ID: domain.NewID(9, noon, 9), Roles: domain.RoleOperator}

// wordRule is the built-in blocklist under another name, with one word.
func wordRule(name, action, word string) domain.Rule {
	r := builtinRule("blocklist", fmt.Sprintf(`{"match":[{"action":%q,"words":[%q]}]}`, action, word))
	r.Name = name
	return r
}

func ok[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (w *world) startRecall(rule string) domain.ID {
	w.n++
	return ok(w.StartRecall(w.t.Context(), domain.StartRecall{By: recaller, ID: domain.NewID(0, w.at, w.n),
		Filter: domain.RecallFilter{Rule: rule}})).ID
}

func (w *world) undoRecall(id domain.ID) {
	ok(w.UndoRecall(w.t.Context(), domain.UndoRecall{By: recaller, ID: id}))
}

// finishRecall drives the recall to the end of its phase, and checks its counts.
func (w *world) finishRecall(id domain.ID, want domain.RecallCounts) {
	w.t.Helper()
	for ok(w.StepRecalls(w.t.Context())) {
	}
	if r := ok(w.Recall(w.t.Context(), id)); r.Counts != want || r.State.Active() || r.Progress != 100 {
		w.t.Errorf("the recall is %+v, want the counts %+v", r, want)
	}
}

func (w *world) countsAre(author domain.ID, want domain.Counts) {
	w.t.Helper()
	if got := ok(w.Record(w.t.Context(), author, nil)).Counts; got != want {
		w.t.Errorf("the author's counts are %+v, want %+v", got, want)
	}
}

func (w *world) moderatorDecides(d *domain.Decision, outcome string, decisions int) {
	w.n++
	w.emit("tickets", &domain.TicketDecided{Ticket: domain.Ticket{ID: domain.NewID(d.Author.Slot(), w.at, w.n),
		Kind: domain.TicketAppeal, State: domain.TicketClosed, Item: d.Kind, Subject: d.Subject, Rev: d.Rev,
		Author: d.Author, Outcome: outcome, DecidedBy: recaller.ID, ClosedAt: w.at}})
	w.last(d.Author, d.Subject, decisions)
}

func TestRecallAndUndo(t *testing.T) {
	t.Run("scan", func(t *testing.T) { recallAndUndo(t, newWorld(t)) })
	t.Run("index", func(t *testing.T) {
		w := newWorld(t)
		w.backfill()
		recallAndUndo(t, w)
	})
}

func recallAndUndo(t *testing.T, w *world) {
	others := []domain.Rule{wordRule("holds", "hold", "dubious"), wordRule("rejects", "reject", "awful")}
	w.rules(append(others, wordRule("bad", "reject", "apple"))...)
	ann, bob := w.author(0), w.author(1)
	plain, removedLater := w.comment(ann, "an apple"), w.comment(bob, "my apple")
	queued, stopped := w.comment(bob, "a dubious apple"), w.comment(ann, "an awful apple")
	denied, edited, deleted := w.comment(ann, "one apple"), w.comment(bob, "two apple"), w.comment(bob, "red apple")
	unrelated := w.comment(ann, "dubious")
	w.moderatorDecides(&denied, domain.OutcomeReject, 2)
	w.emit("comments", &domain.CommentDeleted{Comment: domain.Comment{ID: deleted.Subject, Author: bob}},
		&domain.CommentEdited{Comment: domain.Comment{ID: edited.Subject, Author: bob, Text: "two pears",
			Content: domain.Content{Rev: 2, EditedAt: w.at}}})
	w.last(bob.ID, edited.Subject, 2)

	preview := func(f domain.RecallFilter, want string) {
		t.Helper()
		p := ok(w.PreviewRecall(t.Context(), f))
		if got := fmt.Sprint(p.Publish, p.Queue, p.Stopped, p.Reviewed, p.Edited, len(p.Samples)); got != want {
			t.Errorf("the preview of %+v counts %s, want %s", f, got, want)
		}
	}
	preview(domain.RecallFilter{Rule: "bad"}, "0 0 4 1 1 4") // the rule is still active
	w.later(time.Minute)
	w.rules(others...)
	preview(domain.RecallFilter{Rule: "bad"}, "2 1 1 1 1 4")
	preview(domain.RecallFilter{Rule: "bad", From: w.at}, "0 0 0 0 0 0")
	preview(domain.RecallFilter{Rule: "bad", To: noon}, "0 0 0 0 0 0")
	preview(domain.RecallFilter{Rule: "bad", Config: domain.Digest{1}}, "0 0 0 0 0 0")
	preview(domain.RecallFilter{Rule: "bad", Space: "chess"}, "0 0 0 0 0 0")

	id := w.startRecall("bad")
	w.finishRecall(id, domain.RecallCounts{Published: 2, Queued: 1})
	w.decisionsAre(&plain, []string{"1 rejected", "1 approved"})
	w.decisionsAre(&queued, []string{"1 rejected", "1 held"})
	w.decisionsAre(&stopped, []string{"1 rejected"})
	w.decisionsAre(&denied, []string{"1 rejected", "1 rejected"})
	w.decisionsAre(&edited, []string{"1 rejected", "2 approved"})
	w.decisionsAre(&deleted, []string{"1 rejected"})
	w.decisionsAre(&unrelated, []string{"1 held"})
	w.countsAre(ann.ID, domain.Counts{Approved: 1, Held: 1, Rejected: 2})
	made := w.last(ann.ID, plain.Subject, 2)
	if made.Recall != id || !w.replay(made.ID).Same || !w.replay(plain.ID).Same {
		t.Errorf("the decisions do not replay, or the recall is not named in %+v", made)
	}
	if page := ok(w.Evidence(t.Context(), Query{Slot: ann.ID.Slot()})); len(page.Cases) != 4 {
		t.Errorf("backtests see %d cases of 4 comments", len(page.Cases))
	}
	w.finishRecall(w.startRecall("bad"), domain.RecallCounts{})

	w.moderatorDecides(&removedLater, domain.OutcomeApprove, 3)
	w.undoRecall(id)
	w.finishRecall(id, domain.RecallCounts{Published: 2, Queued: 1, Reverted: 2})
	w.decisionsAre(&plain, []string{"1 rejected"})
	w.decisionsAre(&queued, []string{"1 rejected"})
	w.decisionsAre(&removedLater, []string{"1 rejected", "1 approved", "1 approved"})
	w.countsAre(ann.ID, domain.Counts{Held: 1, Rejected: 3})
}

// A node that dies leaves a page half done, and its last commands may arrive at any later time.
func TestRecallSurvivesItsRunner(t *testing.T) {
	const items = 2*recallBatch + 5
	w := newWorld(t, hosttest.HoldAll, hosttest.ApproveAll)
	w.rules(rule("bad", hosttest.HoldAll, ""))
	ann, filter := w.author(1), &domain.RecallFilter{Rule: "bad"}
	var held []domain.ID
	for range items {
		held = append(held, w.comment(ann, "hello").ID)
	}
	w.rules(rule("bad", hosttest.ApproveAll, ""))
	id := w.startRecall("bad")
	if _, err := w.StartRecall(t.Context(), domain.StartRecall{By: recaller, ID: domain.NewID(0, noon, 0),
		Filter: *filter}); domain.KindOf(err) != domain.Conflict {
		t.Errorf("a second recall: %v", err)
	}
	ok(w.recallAll(t.Context(), id, filter, held[:recallBatch+1]))
	w.lost.Store(2)
	w.finishRecall(id, domain.RecallCounts{Published: items})
	w.countsAre(ann.ID, domain.Counts{Approved: items})

	w.undoRecall(id)
	w.finishRecall(id, domain.RecallCounts{Published: items, Reverted: items})
	ok(w.recallAll(t.Context(), id, filter, held))
	w.undoRecall(id)
	w.finishRecall(id, domain.RecallCounts{Published: items, Reverted: items})
	w.countsAre(ann.ID, domain.Counts{Held: items})
}

func TestRecallDoesNotPublishARaid(t *testing.T) {
	w := newWorld(t)
	w.rules(wordRule("bad", "reject", "apple"))
	ok(w.Judge(t.Context(), domain.Meta{At: w.at}, []domain.JudgeText{{Keep: true,
		Text:    domain.OutsideText{Key: "1", Text: "an apple", Writer: "kim"},
		Signals: &domain.Signals{SimilarAuthors: domain.RaidTextAuthors - 1}}}))
	w.rules(wordRule("bad", "reject", "pear"))
	w.finishRecall(w.startRecall("bad"), domain.RecallCounts{Queued: 1})
}

func TestRecallKeepsVerdictsThatNeededState(t *testing.T) {
	flood := domain.RuleOutcome{Rule: "flood", Digest: domain.Digest{1}, Action: domain.ActionHold}
	changed, quiet := flood, flood
	changed.Action, changed.Config, quiet.Action = domain.ActionNone, domain.Digest{2}, domain.ActionNone
	for _, tc := range []struct {
		name, recalled string
		now            []domain.RuleOutcome
		stopped        bool
	}{
		{"another rule", "bad", []domain.RuleOutcome{changed}, true},
		{"a disabled rule", "bad", nil, false},
		{"the recalled rule, unchanged", "flood", []domain.RuleOutcome{quiet}, true},
		{"the recalled rule, changed", "flood", []domain.RuleOutcome{changed}, false},
	} {
		j := domain.Judgement{Outcomes: tc.now}
		keepStatefulVerdicts(&j, &domain.Decision{Rules: []domain.RuleOutcome{flood}}, [][]byte{{1, 42}}, tc.recalled)
		if stopped := len(j.Outcomes) > 0 && j.Outcomes[0].Catches(); stopped != tc.stopped {
			t.Errorf("%s: stopped is %v", tc.name, stopped)
		}
	}
}
