package rules_test

import (
	"encoding/csv"
	"fmt"
	"io"
	"io/fs"
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/actors/moderation"
	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/examples/data"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

func TestStoryTrialEnforcesNothing(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")
	game := s.Integration("chess")
	op := s.Operator.Token()
	hook := must(game.API.CreateWebhook(s.Ctx, client.NewWebhook{})).ID
	s.Get(op, "/spaces/chess/trial").Want(200, "Start a trial")
	s.Do(op, "POST", "/spaces/chess/trial", "trial=on").WantRedirect()

	for _, tc := range []struct{ id, text, incumbent string }{
		{"rejected", "You patzer.", "allow"},
		{"held", "My gambit.", "flag"},
		{"theirs", "Good game.", "reject"},
		{"waiting", "Well played.", "hold"},
	} {
		v := judgeInTrial(s, game, tc.id, tc.text, tc.incumbent)
		assert.Equal(t, tc.id, v, client.Verdict{Action: tc.incumbent, Decision: v.Decision, Trial: true})
		item := must(game.API.ExternalItem(s.Ctx, "chess", tc.id, tc.id))
		assert.Equal(t, "the stored "+tc.id+": action", item.Action, tc.incumbent)
		assert.Equal(t, "the stored "+tc.id+": trial", item.Trial, true)
		assert.Equal(t, "the stored "+tc.id+": statement", item.Statement, nil)
		s.WantSameReplay(v.Decision)
	}

	assert.Equal(t, "without an incumbent", game.Store("anon", "anon", "A patzer.").Action, "allow")
	assert.Equal(t, "a reused revision", judgeInTrial(s, game, "held", "Other words.", "hold").Action, "hold")
	assert.Equal(t, "an appeal", testserver.StatusOf(game.Appeal("theirs", "theirs", "Why?")), 409)
	assert.Equal(t, "the caller's moderator", must(game.API.DecideExternal(s.Ctx, "chess",
		client.ExternalDecision{ID: "waiting", Decision: "reject"})).By, "moderator")
	assert.Equal(t, "the author's record",
		must(game.API.ExternalAuthor(s.Ctx, "chess", "rejected", client.Page{})).Counts, domain.Counts{})

	r := trialReport(s, game)
	assert.Equal(t, "the report: active", r.Active, true)
	assert.Equal(t, "the report: items", r.Items, 4)
	assert.Equal(t, "the report: disagreements", r.Disagreements, 4)
	assert.Equal(t, "the report: uncompared", r.Uncompared, 1)
	assert.Equal(t, "the report: open", r.Open, 4)
	assert.Equal(t, "the report: conclusion", r.Conclusion, "too_little_data")
	s.Get(op, "/spaces/chess/trial").Want(200, "too little data", "Items still needed: 96")
	s.Get(op, "/decisions?space=chess").Want(200, "Trial")

	s.Do(op, "POST", "/spaces/chess/trial", "trial=off").WantRedirect()
	assert.Equal(t, "a retry after the trial", game.Store("rejected", "rejected", "You patzer.").Action, "allow")
	assert.Equal(t, "recall candidates",
		must(s.Client(op, "chess").RecallCandidates(s.Ctx, time.Time{}, time.Time{})).Items, nil)

	ban := must(s.Operator.CreateSanction(s.Ctx, "chess", client.NewSanction{
		Author:        client.SanctionedAuthor{ID: "held"},
		Kind:          "ban",
		Policy:        "spam",
		RemoveContent: true,
	}))
	removed, _ := s.AwaitSanctionContent(ban.ID, "removed")
	assert.Equal(t, "removed by a ban", removed, 0)
	s.SetRules("chess", `{"name":"Reported","action":"reject","when":{"field":"reports","op":"gte","value":1}}`)
	report := must(game.Report("rejected", "rejected", "bo", "Rude.", ""))

	// The events of one shard are in order, so any event or ticket from the trial precedes those of this item.
	assert.Equal(t, "a new item", game.Store("new", "new", "Another gambit.").Action, "hold")
	s.TicketAboutExternal(domain.TicketHeld, "new")
	game.Decide(report.ID, "rejected", "rejected", "reject", "reject")
	assert.Equal(t, "a moderator's events", len(game.HumanDecisions(hook)), 1)
	events := strings.Join(game.Events(hook), ",")
	assert.Equal(t, "the held, reported and decided events", strings.Count(events, "item."), 3)
	assert.Equal(t, "the tickets", len(must(s.Operator.Tickets(s.Ctx, client.TicketFilter{}, client.Page{})).Items), 2)
	assert.Equal(t, "the report afterward: active", trialReport(s, game).Active, false)
	assert.Equal(t, "the report afterward: items", trialReport(s, game).Items, 4)

	setTrial(s, game, true)
	assert.Equal(t, "a new trial: items", trialReport(s, game).Items, 0)
	assert.Equal(t, "a new trial: open", trialReport(s, game).Open, 0)
}

// A space's judge key can start and end that space's trial, and change nothing else.
func TestJudgeKeySwitchesTrial(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	s.BlockWords("chess", "patzer", "gambit")
	game := s.Integration("chess")
	key := s.Key("chess", "judge")

	s.Do(key.Key, "PATCH", "/api/spaces/chess", `{"trial":true}`).Want(200, `"trial":true`)
	assert.Equal(t, "the trial", trialReport(s, game).Active, true)

	for _, body := range []string{`{}`, `{"name":"Mine"}`, `{"trial":false,"public":true}`,
		`{"trial":false,"link":""}`} {
		s.Do(key.Key, "PATCH", "/api/spaces/chess", body).Want(403, "scope_spaces_required")
	}
	s.Do(key.Key, "PATCH", "/api/spaces/golf", `{"trial":true}`).Want(403)
	s.Do(s.Key("", "judge").Key, "PATCH", "/api/spaces/chess", `{"trial":false}`).Want(403, "scope_spaces_required")
	s.Do(s.Key("chess", "moderate").Key, "PATCH", "/api/spaces/chess", `{"trial":false}`).Want(403)
	assert.Equal(t, "the trial after refused changes", trialReport(s, game).Active, true)

	s.Do(key.Key, "PATCH", "/api/spaces/chess", `{"trial":false}`).Want(200)
	assert.Equal(t, "the ended trial", trialReport(s, game).Active, false)
	s.Get(s.Operator.Token(), "/api/audit?space=chess&action=space.change").Want(200, key.ID.String())
}

func TestTrialPrivacy(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	s.BlockWords("chess", "patzer", "gambit")
	game := s.Integration("chess")
	reviewer := s.In("chess", s.Operator)
	judge := s.Client(s.Key("chess", "judge").Key, "chess")
	_, err := s.Client(s.Key("", "spaces").Key, "").ChangeSpace(s.Ctx, "chess", domain.SpaceChange{Trial: new(true)})
	assert.Equal(t, "a key without the rules scope", testserver.StatusOf(nil, err), 403)

	setTrial(s, game, true)
	for _, id := range []string{"deleted", "erased", "expired"} {
		judgeInTrial(s, game, id, "A patzer, soon "+id, "allow")
	}

	sample := wantSamples(s, reviewer, "A patzer, soon deleted", "A patzer, soon erased", "A patzer, soon expired")[0]
	s.Do(s.Operator.Token(), "POST", "/quality/"+sample.String()+"?space=chess", "outcome=reject").WantRedirect()
	assert.Equal(t, "a correction", testserver.StatusOf(reviewer.CorrectQualitySample(s.Ctx, sample)), 409)
	reviewSamples(s, game, 2, func(string) bool { return true })
	assert.Equal(t, "quality statistics", must(reviewer.QualityStatistics(s.Ctx, 0)).Sampled, 0)

	assert.Equal(t, "examples for a judge key", must(judge.Trial(s.Ctx, "chess")).Groups[0].Examples, nil)
	assert.Equal(t, "examples", len(trialReport(s, game).Groups[0].Examples), 3)
	assert.Equal(t, "another space's report", testserver.StatusOf(judge.Trial(s.Ctx, "golf")), 403)
	s.Get(s.Operator.Token(), "/api/spaces/-/trial").Want(404)
	assert.Equal(t, "a member sees the trial",
		must(s.MemberOf("Ann", "member", "chess").Space(s.Ctx, "chess")).Trial, false)

	must(0, game.API.DeleteExternalItem(s.Ctx, "chess", "deleted", "deleted"))
	must(0, game.API.EraseExternalAuthor(s.Ctx, "chess", "erased"))
	assert.Equal(t, "examples after erasures", trialReport(s, game).Groups[0].Examples,
		[]api.TrialExample{{Text: "A patzer, soon expired", Violation: true, Rules: []string{"chess/blocklist"}}})

	must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{RetentionDays: new(1)}))
	s.Until("the last example expires", func() bool {
		must(0, s.Node.Services().Moderation.(moderation.Client).Expire(s.Ctx, s.Now().AddDate(0, 0, 2)))
		return trialReport(s, game).Groups[0].Examples == nil
	})
	s.WantNotInBackup("soon deleted", "soon erased")
	assert.Equal(t, "the counts stay", *trialReport(s, game).MoreViolationsCaught,
		api.TrialEstimate{Value: 3, Low: 3, High: 3})

	export := must(io.ReadAll(must(s.Operator.ExportContent(s.Ctx, client.ExportOptions{Space: "chess"}))))
	assert.Contains(t, "the export", string(export), `"trial":true`)
	id := must(s.Operator.StartImport(s.Ctx, client.NewImport{Name: "chess.jsonl"})).ID
	must(s.Operator.ImportRecords(s.Ctx, id, []api.Record{{Type: api.RecordSpace, Space: "copy", Trial: true}}))
	assert.Equal(t, "an imported space",
		judgeInTrial(s, s.Integration("copy"), "a", testserver.HeldText, "allow").Action, "allow")
}

// A full backlog holds a sample of the whole trial, and not its first items.
func TestTrialWithAFullBacklog(t *testing.T) {
	shortrun.Skip(t, "moderates 2,000 items")
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), testserver.WithShards(1))
	game := s.Integration("chess")
	setTrial(s, game, true)
	judgeManyInTrial(s, game, domain.MaxQualityBacklog, "An early move", "reject")
	judgeManyInTrial(s, game, domain.MaxQualityBacklog, "A late move", "reject")
	assert.Equal(t, "the backlog: open", trialReport(s, game).Open, 1000)
	assert.Equal(t, "the backlog: skipped", trialReport(s, game).Skipped, 1000)

	reviewSamples(s, game, 100, func(text string) bool { return strings.Contains(text, "late") })
	if e := trialReport(s, game).Groups[1].Violations; e.Value < 500 || e.Value > 1_500 { // 5 standard deviations
		t.Errorf("the estimate of 1000 violations is %v", *e)
	}
}

// wordFilter stands for a site's current filter.
var wordFilter = regexp.MustCompile(`(?i)subscribe|free|http`)

func TestTrialOverTheSampleComments(t *testing.T) {
	shortrun.Skip(t, "moderates all sample comments")
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), testserver.WithShards(2))
	game := s.Integration("chess")
	setTrial(s, game, true)

	var items []client.JudgedText
	var spam []bool
	for _, name := range must(fs.Glob(data.Files, "*.csv")) {
		for _, row := range must(csv.NewReader(must(data.Files.Open(name))).ReadAll())[1:] {
			item := client.JudgedText{
				ID:        fmt.Sprint(len(items)),
				Author:    client.Writer{ID: row[1]},
				Text:      row[3],
				Format:    "html",
				Incumbent: client.Incumbent{Action: "allow"},
			}
			if wordFilter.MatchString(item.Text) {
				item.Incumbent.Action = "reject"
			}
			items = append(items, item)
			spam = append(spam, row[4] == "1")
		}
	}

	verdicts := s.JudgeInBatches(game.API, "chess", items)
	labels := map[string]bool{}
	moreCaught := 0
	for i, v := range verdicts {
		stored := must(s.Node.Services().Moderation.Kept(s.Ctx, v.Decision))
		assert.Equal(t, "the action", v.Action, items[i].Incumbent.Action)
		labels[stored.Text.Text] = spam[i]
		if spam[i] {
			switch stored.Decision.Trial.Group() {
			case domain.StoppedByRules:
				moreCaught++
			case domain.StoppedByIncumbent:
				moreCaught--
			}
		}
	}
	assert.Equal(t, "before any review: items", trialReport(s, game).Items, len(items))
	assert.Equal(t, "before any review: conclusion", trialReport(s, game).Conclusion, api.TrialTooLittleData)

	violation := func(text string) bool { return labels[text] }
	r := trialReport(s, game)
	asked := r.ReviewsNeeded
	for ; r.Conclusion == api.TrialTooLittleData && r.Reviewed < asked; r = trialReport(s, game) {
		reviewSamples(s, game, 1, violation)
	}
	if r.Conclusion == api.TrialTooLittleData {
		t.Fatalf("%d reviews are still needed after the %d that it asked for", r.ReviewsNeeded, asked)
	}
	t.Logf("%s after %d of %d reviews: %v, %v", r.Conclusion, r.Reviewed, asked, *r.MoreViolationsCaught,
		*r.MoreGoodItemsStopped)

	reviewSamples(s, game, domain.MaxQualityBacklog, violation)
	r = trialReport(s, game)
	t.Logf("%s: %d disagreements, %d reviews, %v, %v", r.Conclusion, r.Disagreements, r.Reviewed,
		*r.MoreViolationsCaught, *r.MoreGoodItemsStopped)
	assert.Equal(t, "more violations caught", *r.MoreViolationsCaught,
		api.TrialEstimate{Value: moreCaught, Low: moreCaught, High: moreCaught})
	// The labels cover only spam, so the insults that the rules stop count as good items.
	assert.Equal(t, "the conclusion", r.Conclusion, api.TrialRulesStricter)
	if agreements := r.Reviewed - r.Disagreements; agreements < 15 || agreements > 100 { // 5% of about 1,100
		t.Errorf("%d agreements were sampled", agreements)
	}
	s.Get(s.Operator.Token(), "/spaces/chess/trial").
		Want(200, "The rules catch more violations, but also", fmt.Sprint(moreCaught, " more violations"),
			"Violations that only the rules caught", "End trial and enforce", "Exact, because every disagreement")
}
