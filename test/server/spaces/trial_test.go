package spaces_test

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
	"ticketing/config"
	"ticketing/domain"
	"ticketing/examples/data"
	"ticketing/test/testutil/shortrun"
)

func (g game) setTrial(on bool) {
	must(g.Operator.ChangeSpace(g.ctx, g.space, domain.SpaceChange{Trial: &on}))
}

// try sends a message, by an author of its own, with the current filter's verdict.
func (g game) try(id, text, incumbent string) client.Verdict {
	return must(g.api.Judge(g.ctx, g.space, client.JudgedText{ID: id, Text: text, Author: client.Writer{ID: id},
		Incumbent: client.Incumbent{Action: incumbent}}))
}

// reviewSamples answers up to n open samples.
func (g game) reviewSamples(n int, violation func(text string) bool) {
	reviewer := g.as(g.Operator.Token(), g.space)
	for n > 0 {
		samples := must(reviewer.QualitySamples(g.ctx, client.Page{Limit: min(n, 100)})).Items
		if n -= 100; len(samples) == 0 {
			return
		}
		for _, x := range samples {
			outcome := map[bool]string{false: "approve", true: "reject"}[violation(x.Text)]
			must(reviewer.ReviewQualitySample(g.ctx, x.ID, outcome))
		}
	}
}

func (g game) trial() client.TrialReport { return must(g.api.Trial(g.ctx, g.space)) }

func TestStoryTrialEnforcesNothing(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	g, op := s.game("chess"), s.Operator.Token()
	hook := must(g.api.CreateWebhook(s.ctx, client.NewWebhook{})).ID
	s.pageSays(person{Client: s.Operator}, "GET", "/spaces/chess/trial", "", 200, "Start a trial")
	s.expect(op, "POST", "/spaces/chess/trial", "trial=on", 303)

	for _, tc := range [][3]string{{"rejected", "You patzer.", "allow"}, {"held", "My gambit.", "flag"},
		{"theirs", "Good game.", "reject"}, {"waiting", "Well played.", "hold"}} {
		v := g.try(tc[0], tc[1], tc[2])
		s.equal(tc[0], v, client.Verdict{Action: tc[2], Labels: v.Labels[:0], Decision: v.Decision, Trial: true})
		item := must(g.api.ExternalItem(s.ctx, "chess", tc[0], tc[0]))
		s.equal("the stored "+tc[0], []any{item.Action, item.Trial, item.Statement}, []any{tc[2], true, nil})
		s.replays(v.Decision)
	}
	s.equal("without an incumbent", g.say("anon", "anon", "A patzer.").Action, "allow")
	s.equal("a reused revision", g.try("held", "Other words.", "hold").Action, "hold")
	s.equal("an appeal", statusOf(g.appeal("theirs", "theirs", "Why?")), 409)
	s.equal("the caller's moderator", must(g.api.DecideExternal(s.ctx, "chess",
		client.ExternalDecision{ID: "waiting", Decision: "reject"})).By, "moderator")
	s.equal("the author's record", must(g.api.ExternalAuthor(s.ctx, "chess", "rejected", client.Page{})).Counts,
		domain.Counts{})
	r := g.trial()
	s.equal("the report", []any{r.Active, r.Items, r.Disagreements, r.Uncompared, r.Open, r.Conclusion},
		"[true 4 4 1 4 too_little_data]")
	s.expect(op, "GET", "/spaces/chess/trial", "", 200, "too little data", "Items still needed: 96")
	s.expect(op, "GET", "/decisions?space=chess", "", 200, "Trial")

	s.expect(op, "POST", "/spaces/chess/trial", "trial=off", 303)
	s.equal("a retry after the trial", g.say("rejected", "rejected", "You patzer.").Action, "allow")
	s.equal("recall candidates", must(s.as(op, "chess").RecallCandidates(s.ctx, time.Time{}, time.Time{})).Items, "[]")
	ban := must(s.Operator.CreateSanction(s.ctx, "chess", banWithRemoval(domain.ID{}, "held")))
	removed, _ := s.awaitContent(ban.ID, "removed")
	s.equal("removed by a ban", removed, 0)
	s.conditions("chess", `{"name":"Reported","action":"reject","when":{"field":"reports","op":"gte","value":1}}`)
	report := must(g.report("rejected", "rejected", "bo", "Rude.", ""))

	// The events of one shard are in order, so any event or ticket from the trial precedes those of this item.
	s.equal("a new item", g.say("new", "new", "Another gambit.").Action, "hold")
	s.ticketFor(domain.TicketHeld, "new")
	g.decide(report.ID, "rejected", "rejected", "reject", "reject")
	g.equal("a moderator's events", len(g.decidedEvents(hook)), 1)
	s.equal("the events", strings.Count(strings.Join(g.hookEvents(hook), ","), "item."), 3) // held, reported, decided
	s.equal("the tickets", len(must(s.Operator.Tickets(s.ctx, client.TicketFilter{}, client.Page{})).Items), 2)
	s.equal("the report afterward", []any{g.trial().Active, g.trial().Items}, "[false 4]")
	g.setTrial(true)
	s.equal("a new trial", []any{g.trial().Items, g.trial().Open}, "[0 0]")
}

// A space's judge key can start and end that space's trial, and change nothing else.
func TestJudgeKeySwitchesTrial(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	g, key := s.game("chess"), s.key("chess", "judge")
	s.expect(key.Key, "PATCH", "/api/spaces/chess", `{"trial":true}`, 200, `"trial":true`)
	s.equal("the trial", g.trial().Active, true)
	for _, body := range []string{`{}`, `{"name":"Mine"}`, `{"trial":false,"public":true}`, `{"trial":false,"link":""}`} {
		s.expect(key.Key, "PATCH", "/api/spaces/chess", body, 403, "scope_spaces_required")
	}
	s.expect(key.Key, "PATCH", "/api/spaces/golf", `{"trial":true}`, 403)
	s.expect(s.key("", "judge").Key, "PATCH", "/api/spaces/chess", `{"trial":false}`, 403, "scope_spaces_required")
	s.expect(s.key("chess", "moderate").Key, "PATCH", "/api/spaces/chess", `{"trial":false}`, 403)
	s.equal("the trial after refused changes", g.trial().Active, true)
	s.expect(key.Key, "PATCH", "/api/spaces/chess", `{"trial":false}`, 200)
	s.equal("the ended trial", g.trial().Active, false)
	s.expect(s.Operator.Token(), "GET", "/api/audit?space=chess&action=space.change", "", 200, key.ID.String())
}

func TestTrialPrivacy(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	g, reviewer := s.game("chess"), s.as(s.Operator.Token(), "chess")
	judge := s.as(s.key("chess", "judge").Key, "chess")
	_, err := s.as(s.key("", "spaces").Key, "").ChangeSpace(s.ctx, "chess", domain.SpaceChange{Trial: new(true)})
	s.equal("a key without the rules scope", statusOf(nil, err), 403)
	g.setTrial(true)
	for _, id := range []string{"deleted", "erased", "expired"} {
		g.try(id, "A patzer, soon "+id, "allow")
	}
	sample := s.samplesAre(reviewer, "A patzer, soon deleted", "A patzer, soon erased", "A patzer, soon expired")[0]
	s.expect(s.Operator.Token(), "POST", "/quality/"+sample.String()+"?space=chess", "outcome=reject", 303)
	s.equal("a correction", statusOf(reviewer.CorrectQualitySample(s.ctx, sample)), 409)
	g.reviewSamples(2, func(string) bool { return true })
	s.equal("quality statistics", must(reviewer.QualityStatistics(s.ctx, 0)).Sampled, 0)
	s.equal("examples for a judge key", must(judge.Trial(s.ctx, "chess")).Groups[0].Examples, "[]")
	s.equal("examples", len(g.trial().Groups[0].Examples), 3)
	s.equal("another space's report", statusOf(judge.Trial(s.ctx, "golf")), 403)
	s.expect(s.Operator.Token(), "GET", "/api/spaces/-/trial", "", 404)
	s.equal("a member sees the trial", must(s.person("Ann", "member", "chess").Space(s.ctx, "chess")).Trial, false)

	must(0, g.api.DeleteExternalItem(s.ctx, "chess", "deleted", "deleted"))
	must(0, g.api.EraseExternalAuthor(s.ctx, "chess", "erased"))
	s.equal("examples after erasures", g.trial().Groups[0].Examples, "[{A patzer, soon expired true [chess/blocklist]}]")
	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{RetentionDays: new(1)}))
	s.until("the last example expires", func() bool {
		must(0, s.Node.Services().Moderation.(moderation.Client).Expire(s.ctx, time.Now().AddDate(0, 0, 2)))
		return g.trial().Groups[0].Examples == nil
	})
	s.inBackup(false, "soon deleted", "soon erased")
	s.equal("the counts stay", *g.trial().MoreViolationsCaught, "{3 3 3}")

	export := must(io.ReadAll(must(s.Operator.ExportContent(s.ctx, client.ExportOptions{Space: "chess"}))))
	s.contains("the export", string(export), `"trial":true`)
	id := must(s.Operator.StartImport(s.ctx, client.NewImport{Name: "chess.jsonl"})).ID
	must(s.Operator.ImportRecords(s.ctx, id, []api.Record{{Type: api.RecordSpace, Space: "copy", Trial: true}}))
	s.equal("an imported space", s.game("copy").try("a", shortened, "allow").Action, "allow")
}

// A full backlog holds a sample of the whole trial, and not its first items.
func TestTrialWithAFullBacklog(t *testing.T) {
	shortrun.Skip(t, "moderates 2,000 items")
	t.Parallel()
	g := newSite(t, func(c *config.Config) { c.Shards = 1 }).game("chess")
	g.setTrial(true)
	g.tryMany(domain.MaxQualityBacklog, "An early move", "reject")
	g.tryMany(domain.MaxQualityBacklog, "A late move", "reject")
	g.equal("the backlog", []any{g.trial().Open, g.trial().Skipped}, "[1000 1000]")
	g.reviewSamples(100, func(text string) bool { return strings.Contains(text, "late") })
	if e := g.trial().Groups[1].Violations; e.Value < 500 || e.Value > 1_500 { // 5 standard deviations
		t.Errorf("the estimate of 1000 violations is %v", *e)
	}
}

// wordFilter stands for a site's current filter.
var wordFilter = regexp.MustCompile(`(?i)subscribe|free|http`)

func TestTrialOverTheSampleComments(t *testing.T) {
	shortrun.Skip(t, "moderates all sample comments")
	t.Parallel()
	s := newSite(t, func(c *config.Config) { c.Shards = 2 })
	g := s.game("chess")
	g.setTrial(true)
	var items []client.JudgedText
	var spam []bool
	for _, name := range must(fs.Glob(data.Files, "*.csv")) {
		for _, row := range must(csv.NewReader(must(data.Files.Open(name))).ReadAll())[1:] {
			item := client.JudgedText{ID: fmt.Sprint(len(items)), Author: client.Writer{ID: row[1]}, Text: row[3],
				Format: "html", Incumbent: client.Incumbent{Action: "allow"}}
			if wordFilter.MatchString(item.Text) {
				item.Incumbent.Action = "reject"
			}
			items, spam = append(items, item), append(spam, row[4] == "1")
		}
	}
	verdicts := s.judgeInBatches(g.api, "chess", items)
	labels, moreCaught := map[string]bool{}, 0
	for i, v := range verdicts {
		stored := must(s.Node.Services().Moderation.Kept(s.ctx, v.Decision))
		s.equal("the action", v.Action, items[i].Incumbent.Action)
		if labels[stored.Text.Text] = spam[i]; spam[i] {
			moreCaught += map[domain.TrialGroup]int{domain.StoppedByRules: 1,
				domain.StoppedByIncumbent: -1}[stored.Decision.Trial.Group()]
		}
	}
	s.equal("before any review", []any{g.trial().Items, g.trial().Conclusion}, []any{len(items), api.TrialTooLittleData})

	violation, r := func(text string) bool { return labels[text] }, g.trial()
	asked := r.ReviewsNeeded
	for ; r.Conclusion == api.TrialTooLittleData && r.Reviewed < asked; r = g.trial() {
		g.reviewSamples(1, violation)
	}
	if r.Conclusion == api.TrialTooLittleData {
		t.Fatalf("%d reviews are still needed after the %d that it asked for", r.ReviewsNeeded, asked)
	}
	t.Logf("%s after %d of %d reviews: %v, %v", r.Conclusion, r.Reviewed, asked, *r.MoreViolationsCaught,
		*r.MoreGoodItemsStopped)

	g.reviewSamples(domain.MaxQualityBacklog, violation)
	r = g.trial()
	t.Logf("%s: %d disagreements, %d reviews, %v, %v", r.Conclusion, r.Disagreements, r.Reviewed,
		*r.MoreViolationsCaught, *r.MoreGoodItemsStopped)
	s.equal("more violations caught", *r.MoreViolationsCaught,
		api.TrialEstimate{Value: moreCaught, Low: moreCaught, High: moreCaught})
	// The labels cover only spam, so the insults that the rules stop count as good items.
	s.equal("the conclusion", r.Conclusion, api.TrialRulesStricter)
	if agreements := r.Reviewed - r.Disagreements; agreements < 15 || agreements > 100 { // 5% of about 1,100
		t.Errorf("%d agreements were sampled", agreements)
	}
	s.expect(s.Operator.Token(), "GET", "/spaces/chess/trial", "", 200, "The rules catch more violations, but also",
		fmt.Sprint(moreCaught, " more violations"), "Violations that only the rules caught", "End trial and enforce",
		"Exact, because every disagreement")
}
