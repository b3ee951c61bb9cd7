package moderation

import (
	"testing"

	"ticketing/domain"
)

const rationale = "It quotes the secret phrase."

var (
	violation = domain.ModelAnswer{Endpoint: testEndpoint, Model: "m", Verdict: domain.ModelViolation, Score: 9_000,
		Labels: []domain.Scored{{Name: "hate", Score: 9_000}}, Rationale: rationale}
	clean     = domain.ModelAnswer{Endpoint: testEndpoint, Verdict: domain.ModelClean, Rationale: rationale}
	malformed = domain.ModelAnswer{Endpoint: testEndpoint, Verdict: domain.ModelUnknown}
	refusal   = domain.ModelAnswer{Endpoint: testEndpoint, Verdict: domain.ModelUnknown, Refused: true}
	timedOut  = domain.ModelAnswer{Endpoint: testEndpoint, Verdict: domain.ModelUnknown,
		Failure: domain.ModelFailedTimeout}
)

func (w *world) answer(d domain.Decision, a domain.ModelAnswer) FinishedRequests {
	return ok(w.FinishModelRequests(w.t.Context(), []domain.ID{d.ID}, a))
}

func (w *world) deleteComment(d domain.Decision) {
	c := domain.Comment{ID: d.Subject, Author: domain.Author{ID: d.Author}}
	w.emit("comments", &domain.CommentDeleted{Comment: c})
}

// wantDecisions checks how many decisions an item has, and that the last one replays and is the one announced.
func (w *world) wantDecisions(d domain.Decision, n int, want domain.Status) domain.Decision {
	w.t.Helper()
	all := ok(w.Decisions(w.t.Context(), d.Author, d.Subject))
	last := all[len(all)-1]
	if announced := w.announced(&d); len(all) != n || last.Status != want || announced != want {
		w.t.Errorf("%d decisions, the last %v and announced as %v; want %d and %v",
			len(all), last.Status, announced, n, want)
	}
	if r := w.replay(last.ID); last.By.IsZero() && !r.Same {
		w.t.Errorf("the decision does not replay: %+v", r)
	}
	return last
}

func TestModelAnswerOutcomes(t *testing.T) {
	hide := func(s *domain.ModelSettings) { s.HideWhileWaiting = true }
	failClosed := func(s *domain.ModelSettings) { s.OnFailure = domain.ModelFailureHold }
	observe := func(s *domain.ModelSettings) { s.Hold, s.Release = false, false }
	keepRefused := func(s *domain.ModelSettings) { s.KeepRefused = true }
	barelyClean := clean
	barelyClean.Score = maxReleaseScore + 1
	w := newModelWorld(t, nil)
	for _, tc := range []struct {
		name, text   string
		settings     func(*domain.ModelSettings)
		answer       domain.ModelAnswer
		first, final domain.Status
	}{
		{"violation holds", "unsure", nil, violation, domain.Approved, domain.Held},
		{"clean stays", "unsure", nil, clean, domain.Approved, domain.Approved},
		{"clean releases", "rude", nil, clean, domain.Pending, domain.Approved},
		{"barely clean does not release", "rude", nil, barelyClean, domain.Pending, domain.Held},
		{"violation confirms", "rude", nil, violation, domain.Pending, domain.Held},
		{"malformed does not release", "rude", nil, malformed, domain.Pending, domain.Held},
		{"timeout does not release", "rude", nil, timedOut, domain.Pending, domain.Held},
		{"hidden and clean", "unsure", hide, clean, domain.Pending, domain.Approved},
		{"hidden and violation", "unsure", hide, violation, domain.Pending, domain.Held},
		{"hidden and timeout", "unsure", hide, timedOut, domain.Pending, domain.Approved},
		{"timeout holds", "unsure", failClosed, timedOut, domain.Approved, domain.Held},
		{"malformed holds", "unsure", failClosed, malformed, domain.Approved, domain.Held},
		{"refusal holds", "unsure", nil, refusal, domain.Approved, domain.Held},
		{"kept refusal", "unsure", keepRefused, refusal, domain.Approved, domain.Approved},
		{"kept refusal does not release", "rude", keepRefused, refusal, domain.Pending, domain.Held},
		{"observed refusal", "unsure", observe, refusal, domain.Approved, domain.Approved},
		{"observed violation", "unsure", observe, violation, domain.Approved, domain.Approved},
		{"observed clean", "rude", observe, clean, domain.Pending, domain.Held},
	} {
		t.Run(tc.name, func(t *testing.T) {
			w.t = t
			w.saveModel(tc.settings)
			d := w.comment(w.author(1), tc.text)
			if first := w.announced(&d); first != tc.first {
				t.Errorf("while it waits, the content is %v", first)
			}
			if once, twice := w.answer(d, tc.answer), w.answer(d, violation); once.Applied != 1 || twice.Applied != 0 {
				t.Errorf("finished as %+v, and again as %+v", once, twice)
			}
			last := w.wantDecisions(d, 2, tc.final)
			if last.Model.Verdict != tc.answer.Verdict || last.Model.Rationale != tc.answer.Rationale ||
				last.Model.Refused != tc.answer.Refused {
				t.Errorf("the decision has the answer %+v", last.Model)
			}
			var want domain.Counts
			incrementCount(&want, tc.final)
			w.countsAre(d.Author, want)
		})
	}
}

func TestModelNeverOverridesWhatHappenedSince(t *testing.T) {
	w := newModelWorld(t, nil)
	for name, meanwhile := range map[string]func(domain.Decision){
		"edit":    func(d domain.Decision) { w.edit(d, "banned") },
		"removal": func(d domain.Decision) { w.remove(d, "No.") },
		"undone review": func(d domain.Decision) {
			ticket, _ := w.review(d, domain.TicketReport, domain.OutcomeReject, "")
			w.undo(ticket)
		},
		"deletion": func(d domain.Decision) {
			w.deleteComment(d)
			w.comment(w.author(0), "hello") // follows the deletion in the same log
		},
	} {
		d := w.comment(w.author(0), "rude")
		meanwhile(d)
		before := ok(w.Decisions(t.Context(), d.Author, d.Subject))
		if _, err := w.ModelInput(t.Context(), &ModelRequest{Decision: d.ID}); domain.KindOf(err) != domain.NotFound {
			t.Errorf("%s: the text would still be sent (%v)", name, err)
		}
		done := w.answer(d, clean)
		if after := ok(w.Decisions(t.Context(), d.Author, d.Subject)); done.Dropped != 1 || len(after) != len(before) {
			t.Errorf("%s: finished as %+v, with the decisions %+v", name, done, after)
		}
	}
	if q := w.queue(w.author(0).ID); q.Length != 0 || w.stores(rationale) {
		t.Errorf("something is left: %+v", q)
	}
}

func TestModelAnswerAboutAnEditedRevision(t *testing.T) {
	w := newModelWorld(t, nil)
	for name, tc := range map[string]struct {
		meanwhile func(domain.Decision)
		applied   uint64
	}{
		"held edit":      {func(d domain.Decision) { w.edit(d, "banned") }, 1},
		"rejected edit":  {func(d domain.Decision) { w.edit(d, "vile") }, 1},
		"waiting edit":   {func(d domain.Decision) { w.edit(d, "rude") }, 1},
		"published edit": {func(d domain.Decision) { w.edit(w.edit(d, "hello"), "banned") }, 0},
		"reviewed edit": {func(d domain.Decision) {
			w.review(w.edit(d, "banned"), domain.TicketHeld, domain.OutcomeReject, "")
		}, 0},
	} {
		d := w.comment(w.author(0), "unsure")
		tc.meanwhile(d)
		if done := w.answer(d, violation); done.Applied != tc.applied {
			t.Errorf("%s: finished as %+v", name, done)
		}
		if tc.applied > 0 && w.announced(&d) != domain.Pending {
			t.Errorf("%s: announced as %v, which would open a ticket or hide nothing", name, w.announced(&d))
		}
	}
}

func TestModelDoesNotReleaseAnEditOfRemovedContent(t *testing.T) {
	w := newModelWorld(t, nil)
	d := w.comment(w.author(0), "hello")
	w.remove(d, "No.")
	edit := w.edit(d, "rude")
	w.answer(edit, clean)
	if last := w.wantDecisions(edit, 4, domain.Held); last.Reason != holdMessages[domain.ReasonTakenDown] {
		t.Errorf("the reason is %q", last.Reason)
	}
}

func TestReportAsksTheModel(t *testing.T) {
	w := newModelWorld(t, func(s *domain.ModelSettings) { s.MinReports, s.OnFailure = 2, domain.ModelFailureHold },
		conditionsRule(`{"name":"many","when":{"field":"reports","op":"gte","value":5}}`))
	d := w.comment(w.author(0), "hello")
	if w.report(d, 1); w.trigger(d) != "" {
		t.Error("one report is enough")
	}
	w.report(d, 2)
	w.answer(d, timedOut)
	failed := w.wantDecisions(d, 2, domain.Approved)
	w.report(d, 3)
	w.answer(failed, violation)
	held := w.wantDecisions(d, 3, domain.Held)
	if held.Reports != 3 || held.Model.Trigger != domain.ModelTriggerReport {
		t.Errorf("the hold is %+v", held)
	}

	heldByReports := w.comment(w.author(0), "unsure")
	w.report(heldByReports, 5)
	w.answer(heldByReports, clean)
	w.wantDecisions(heldByReports, 2, domain.Held)

	dismissed := w.comment(w.author(0), "hello")
	ticket := w.report(dismissed, 2)
	ticket.State, ticket.Outcome, ticket.Moved = domain.TicketClosed, domain.OutcomeAnswered, 2
	w.emitTicketEvent(&domain.TicketDecided{Ticket: ticket})
	w.answer(dismissed, violation)
	w.wantDecisions(dismissed, 1, domain.Approved)
}

func TestReportRepeatsOnlyARequestThatAllowedAnEstimate(t *testing.T) {
	for format, want := range map[string]string{
		domain.ModelFormatLocal: domain.ModelTriggerReport, domain.ModelFormatChat: "",
	} {
		w := newModelWorld(t, func(s *domain.ModelSettings) { s.Format, s.Newcomers = format, true })
		for text, want := range map[string]string{"hello": want, "unsure": ""} { // the latter is in a score band
			d := w.comment(w.author(0), text)
			w.answer(d, clean)
			answered := w.wantDecisions(d, 2, domain.Approved)
			if w.report(d, 1); w.trigger(answered) != want {
				t.Fatalf("%s, %q: the trigger is %q, want %q", format, text, w.trigger(answered), want)
			}
			if want == "" {
				continue
			}
			w.answer(answered, clean)
			if w.report(d, 2); w.trigger(w.wantDecisions(d, 3, domain.Approved)) != "" {
				t.Error("a second report repeats the request")
			}
		}
	}
}

// The caller asks for exact scores if the input has reports.
func TestQueuedRequestIncludesALaterReport(t *testing.T) {
	w := newModelWorld(t, func(s *domain.ModelSettings) { s.Format, s.Newcomers = domain.ModelFormatLocal, true })
	d := w.comment(w.author(0), "hello")
	w.report(d, 1)
	request := w.queue(d.Author).Oldest[0]
	input := ok(w.ModelInput(t.Context(), &request))
	if reports := input.EnsureSignals().Reports; request.Trigger != domain.ModelTriggerNewcomer || reports != 1 {
		t.Errorf("the request has the trigger %q and %d reports", request.Trigger, reports)
	}
}

func TestRulesReadTheModelsAnswer(t *testing.T) {
	const anyLabel = `{"name":"any","action":"reject","when":{"field":"labelScore.hate","op":"gte","value":50}}`
	const modelLabel = `{"name":"model","action":"reject","when":{"all":[
		{"field":"model.verdict","op":"is","value":"violation"},
		{"field":"model.labelScore.hate","op":"gte","value":90}]}}`
	const newRule = `{"name":"new","action":"reject","when":{"field":"text","op":"contains","value":"unsure"}}`
	active, candidate := conditionsRule(anyLabel), conditionsRule(modelLabel)
	active.Shadow = &domain.Candidate{Digest: candidate.Active, Version: "v2", Config: candidate.Config}
	w := newModelWorld(t, nil, active)
	d, early := w.comment(w.author(0), "unsure"), w.comment(w.author(0), "unsure")
	w.answer(d, violation)
	w.wantDecisions(d, 2, domain.Held) // a rule that does not name the model does not see its labels
	w.flush()
	var disagreements uint64
	for _, s := range ok(w.Stats(t.Context(), active.Name)) {
		disagreements += s.Matrix[domain.ActionNone][domain.ActionReject]
	}
	if disagreements != 1 {
		t.Errorf("the shadow disagreed %d times, want once", disagreements)
	}
	page := ok(w.Evidence(t.Context(), Query{Slot: d.Author.Slot(), Outcomes: true}))
	for _, c := range page.Cases {
		answered := c.Evidence.Item.ID == d.Subject
		if len(page.Cases) != 2 || answered != (c.Evidence.Item.ModelAnswer() != nil) ||
			answered != (c.Was.Status == domain.Held) {
			t.Errorf("backtests see %d cases, among them %+v", len(page.Cases), c)
		}
	}

	w.rules(append(modelWorldRules(), conditionsRule(newRule))...)
	w.answer(early, clean)
	w.wantDecisions(early, 2, domain.Approved)

	w.rules(append(modelWorldRules(), candidate)...)
	d = w.comment(w.author(0), "unsure")
	w.answer(d, violation)
	w.wantDecisions(d, 2, domain.Rejected)
}

func TestDeletionErasesTheRationale(t *testing.T) {
	w := newModelWorld(t, nil)
	d := w.comment(w.author(0), "unsure")
	w.answer(d, violation)
	last := w.wantDecisions(d, 2, domain.Held)
	if w.replay(last.ID).Decision.Model.Rationale != rationale || last.ForAuthor().Model != nil {
		t.Error("a replay lacks the rationale, or the author sees it")
	}
	w.deleteComment(d)
	eventually(t, "the rationale is erased", func() bool { return !w.stores(rationale) })
}

func TestReviewedSamples(t *testing.T) {
	w := newModelWorld(t, nil)
	w.review(w.comment(w.author(0), "banned apple"), domain.TicketHeld, domain.OutcomeApprove, "")
	w.remove(w.comment(w.author(1), "hello"), "No.")
	w.review(ok(w.judgeOne(outsideText("1", true))), domain.TicketHeld, domain.OutcomeReject, "")
	spam := w.comment(w.author(1), "removed by a ban, but not reviewed")
	ban := ok(NewSanctions(w.sys, nil).ApplySanction(t.Context(), domain.ApplySanction{Meta: domain.Meta{At: w.at},
		Sanction: domain.Sanction{ID: domain.NewID(spam.Author.Slot(), w.at, 1), Kind: domain.SanctionBan,
			Author: spam.Author, Reason: "Spam.", By: domain.NewID(3, noon, 3),
			Removal: domain.ContentRemoval{State: domain.ContentRemoving}}}))
	w.after(spam, 1, "tickets", &domain.SanctionChanged{Sanction: ban})
	w.comment(w.author(1), "not reviewed")
	settings := domain.DefaultModelSettings()
	all := ok(w.ReviewedSamples(t.Context(), &settings, 10))
	if len(all) != 2 || all[0].Item.Text != "hello" || all[0].Rules != domain.Approved ||
		all[0].Human != domain.Rejected || all[1].Rules != domain.Held || all[1].Human != domain.Approved {
		t.Errorf("the samples are %+v", all)
	}
	if one := ok(w.ReviewedSamples(t.Context(), &settings, 1)); len(one) != 1 {
		t.Errorf("a limit of 1 gave %d samples", len(one))
	}
}
