package rules_test

import (
	"bytes"
	"fmt"
	"html"
	"io/fs"
	"math"
	"math/rand/v2"
	"net/url"
	"regexp"
	"slices"
	"sync"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/examples/data"
	"ticketing/internal/importer/youtube"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// A tuningFixture sends the sample comments to the space chess, and moderates them according to their spam labels.
type tuningFixture struct {
	site     *testserver.Site
	comments []youtube.Row
	spam     map[string]bool
	sent     int
}

func newTuningFixture(s *testserver.Site) *tuningFixture {
	f := &tuningFixture{site: s, spam: map[string]bool{}}
	for _, name := range must(fs.Glob(data.Files, "*.csv")) {
		rows, _, err := youtube.Read(bytes.NewReader(must(data.Files.ReadFile(name))))
		f.comments = append(f.comments, must(rows, err)...)
	}

	rand.New(rand.NewPCG(1, 2)).Shuffle(len(f.comments), func(a, b int) {
		f.comments[a], f.comments[b] = f.comments[b], f.comments[a]
	})
	for _, c := range f.comments {
		f.spam[c.Text] = c.Spam
	}
	return f
}

// send has the space chess evaluate comments, each by a new author. It returns those that were held, and the number of
// spam comments that were published.
func (f *tuningFixture) send(comments []youtube.Row) (held []client.JudgedText, missed int) {
	for batch := range slices.Chunk(comments, 100) {
		var texts []client.JudgedText
		for _, c := range batch {
			f.sent++
			texts = append(texts, testserver.Item(fmt.Sprint(f.sent), c.Text))
			texts[len(texts)-1].Keep = true
		}
		for i, v := range must(f.site.Operator.JudgeMany(f.site.Ctx, "chess", texts)) {
			if v.Action == "hold" {
				held = append(held, texts[i])
			} else if v.Action != "reject" && batch[i].Spam {
				missed++
			}
		}
	}
	return held, missed
}

func (f *tuningFixture) outcome(text string) string {
	if f.spam[text] {
		return domain.OutcomeReject
	}
	return domain.OutcomeApprove
}

func (f *tuningFixture) decide(items []client.JudgedText) {
	concurrently(items, func(it client.JudgedText) {
		decision := client.ExternalDecision{ID: it.ID, Decision: f.outcome(it.Text)}
		must(f.site.Operator.DecideExternal(f.site.Ctx, "chess", decision))
	})
}

func (f *tuningFixture) reviewSamples() {
	chess := f.site.In("chess", f.site.Operator)
	for open := true; open; {
		page := must(chess.QualitySamples(f.site.Ctx, client.Page{Limit: 100}))
		concurrently(page.Items, func(x client.QualitySample) {
			must(chess.ReviewQualitySample(f.site.Ctx, x.ID, f.outcome(x.Text)))
		})
		open = page.Open > len(page.Items)
	}
}

// concurrently lets several commands share a commit.
func concurrently[T any](all []T, do func(T)) {
	for some := range slices.Chunk(all, 20) {
		var wg sync.WaitGroup
		for _, one := range some {
			wg.Go(func() { do(one) })
		}
		wg.Wait()
	}
}

// submitFormWith sends the hidden fields of the page's form that has a field with a name.
func submitFormWith(s *testserver.Site, page browser.Response, field string) {
	s.T.Helper()
	for _, form := range regexp.MustCompile(`(?s)<form method="post" action="([^"]*)".*?</form>`).
		FindAllStringSubmatch(page.Body, -1) {
		values := url.Values{}
		for _, f := range regexp.MustCompile(`name="(\w+)" value="([^"]*)"`).FindAllStringSubmatch(form[0], -1) {
			values.Set(f[1], html.UnescapeString(f[2]))
		}
		if values.Has(field) {
			s.Do(s.Operator.Token(), "POST", form[1], values.Encode()).WantRedirect()
			return
		}
	}
	s.T.Fatalf("no form has the field %s: %s", field, page.Body)
}

// The default rules see three days of sample comments, are tuned, and then see a fourth day.
func TestTuningPredictsTheQueue(t *testing.T) {
	shortrun.Skip(t, "moderates all sample comments")
	t.Parallel()
	const daily = 390
	const budget = 170
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	traffic := newTuningFixture(s)
	days := slices.Collect(slices.Chunk(traffic.comments, daily))
	must(s.Operator.SetQualityRates(s.Ctx, client.QualityRates{AllowedPercent: 40, StoppedPercent: 1}))

	var heldBefore, missedBefore int
	for i, pause := range []time.Duration{25 * time.Hour, 24 * time.Hour, 23*time.Hour + time.Minute} {
		held, missed := traffic.send(days[i])
		heldBefore = len(held)
		missedBefore = missed
		traffic.decide(held)
		s.Advance(pause)
		s.RenewSessions()
	}

	query := client.TuningQuery{Budget: budget}
	path := fmt.Sprint("/admin/tuning?budget=", budget)
	got := must(s.Operator.Tune(s.Ctx, query))
	assert.Equal(t, "from the queue alone: status", got.Status, api.TuningTooFewSamples)
	assert.Equal(t, "from the queue alone: proposal", got.Proposal, nil)
	assert.Equal(t, "from the queue alone: curve", got.Curve, nil)
	assert.Equal(t, "from the queue alone: later decisions", got.Later.Decisions, heldBefore)

	traffic.reviewSamples()
	got = must(s.Operator.Tune(s.Ctx, query))
	if got.Status != api.TuningProposed {
		t.Fatalf("%+v", got)
	}
	assert.Equal(t, "the periods: earlier items", got.Earlier.Items, 2*daily)
	assert.Equal(t, "the periods: later items", got.Later.Items, daily)
	assert.Equal(t, "the periods: later days", got.Later.Days, 1)
	assert.Equal(t, "the current queue", got.Current.Queue, float64(heldBefore))

	page := s.Get(s.Operator.Token(), path).Want(200, "would shorten the queue", "<polyline")
	submitFormWith(s, page, "changes")
	s.Get(s.Operator.Token(), "/admin/tuning").
		Want(200, "New thresholds are being tested", "/plugins/spam/change/promote")

	must(0, s.Operator.StartTuningShadows(s.Ctx, got.Changes)) // again, without effect
	held, _ := traffic.send(days[2])
	assert.Equal(t, "the queue beside the shadows", len(held), heldBefore)
	assert.Equal(t, "audit entries",
		len(s.AuditEntries(s.Operator, client.AuditFilter{Action: "rule"})), len(got.Changes))

	for _, c := range got.Changes {
		must(s.Operator.Promote(s.Ctx, c.Rule, client.Promotion{To: "active"}))
	}
	held, missed := traffic.send(days[2])
	assert.Equal(t, "the queue of the later period's comments", float64(len(held)), got.Proposal.Queue)

	fresh, missedFresh := traffic.send(days[3])
	if math.Abs(float64(len(fresh))/budget-1) > 0.15 || float64(missed) < got.Proposal.Missed.Low-5 ||
		float64(missed) > got.Proposal.Missed.High+5 { // the server draws the samples with a random key
		t.Error("the prediction is wrong")
	}
	t.Logf("before: queue %d, missed %d, estimated %v; proposed %v: queue %d, missed %d, estimated %v; "+
		"on new comments: queue %d, missed %d", heldBefore, missedBefore, got.Current.Missed, got.Proposal.Thresholds,
		len(held), missed, got.Proposal.Missed, len(fresh), missedFresh)
}

func TestStoryTuningInASpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	traffic := newTuningFixture(s)
	olga := s.MemberOf("Olga", "operator", "chess")
	moe := s.MemberOf("Moe", "moderator", "chess")
	chess := s.In("chess", olga)
	golf := s.In("golf", s.Operator)
	query := client.TuningQuery{Budget: 20}

	s.SetRules("chess", testserver.WordRule("zugzwang", "hold"), testserver.WordRule("gambit", "hold"),
		testserver.WordRule("sub4sub", "flag"))
	held, _ := traffic.send(append(traffic.comments[:120:120], youtube.Row{Text: "A fine gambit"},
		youtube.Row{Text: "sub4sub, check out my channel"}, youtube.Row{Text: "A fine game"}))
	items := func(t client.Tuning) int { return t.Earlier.Items + t.Later.Items }

	got := must(chess.Tune(s.Ctx, query))
	assert.Equal(t, "with inherited rules: status", got.Status, api.TuningNoThresholds)
	assert.Equal(t, "with inherited rules: untuned", got.Untuned, []api.UntunedRule{
		{Rule: "spam", Reason: "inherited"},
		{Rule: "toxicity", Reason: "inherited"},
	})
	assert.Equal(t, "with inherited rules: items", items(got), 123)
	assert.Equal(t, "ineffective rules", got.Ineffective, []api.IneffectiveRule{
		{Rule: "conditions", Name: "sub4sub", Evaluated: 123, Matched: 1},
		{Rule: "conditions", Name: "zugzwang", Evaluated: 123, Matched: 0},
	})

	assert.Equal(t, "another space's items", items(must(golf.Tune(s.Ctx, query))), 0)
	assert.Equal(t, "tuning another space", testserver.StatusOf(s.In("golf", olga).Tune(s.Ctx, query)), 403)
	assert.Equal(t, "tuning the server", testserver.StatusOf(olga.Tune(s.Ctx, query)), 403)
	assert.Equal(t, "a moderator", testserver.StatusOf(s.In("chess", moe).Tune(s.Ctx, query)), 403)
	for _, bad := range []client.TuningQuery{{}, {Budget: -1}, {Budget: 1e7}, {Budget: 5, Days: 91}} {
		assert.Equal(t, fmt.Sprint(bad), testserver.StatusOf(chess.Tune(s.Ctx, bad)), 400)
	}
	s.Get(olga.Token(), "/admin/tuning?space=chess&budget=many").Want(400, "Enter a whole number", `value="many"`)

	must(s.Operator.ReportExternal(s.Ctx, "chess", client.ExternalReport{
		ID:       "123",
		Reason:   "Spam",
		Author:   api.ExternalPerson{ID: "by-123"},
		Reporter: api.ExternalPerson{ID: "kim"},
	}))
	s.Until("a report adds to the queue", func() bool {
		return must(chess.Tune(s.Ctx, query)).CurrentQueue > got.CurrentQueue
	})

	got = must(chess.Tune(s.Ctx, query))
	s.ConfigurePlugin("chess", "toxicity", `{"hold":{"toxicity":1}}`) // new, so all items are evaluated again
	if stricter := must(chess.Tune(s.Ctx, query)); stricter.CurrentQueue <= got.CurrentQueue {
		t.Errorf("a stricter rule leaves the queue at %v", stricter.CurrentQueue)
	}

	page := s.Get(olga.Token(), "/admin/tuning?space=chess&budget=20").
		Want(200, "too few random samples", "Turn on sampling", "zugzwang")
	submitFormWith(s, page, "allowedPercent")
	assert.Equal(t, "the rates", must(chess.QualitySettings(s.Ctx)),
		client.QualitySettings{QualityRates: client.QualityRates{AllowedPercent: 8.1, StoppedPercent: 8.1}})
	checkTuningChanges(s, chess)

	traffic.decide(held[:2])
	ban := client.NewSanction{Kind: "ban", Reason: "Spam", RemoveContent: true}
	ban.Author.ID = held[2].Author.ID
	s.AwaitSanctionContent(must(s.Operator.CreateSanction(s.Ctx, "chess", ban)).ID, "removed")

	removal := client.NewBulkAction{Action: domain.BulkRemove}
	removal.When = []byte(`{"field":"text","op":"containsWord","value":["gambit"]}`)
	bulk := must(chess.StartBulkAction(s.Ctx, removal))
	s.Until("the bulk action is done", func() bool {
		return must(chess.BulkAction(s.Ctx, bulk.ID)).State == domain.RecallDone
	})
	got = must(chess.Tune(s.Ctx, query))
	assert.Equal(t, "decisions, without the ban's and the bulk action's", got.Earlier.Decisions+got.Later.Decisions, 2)

	must(0, s.Operator.EraseExternalAuthor(s.Ctx, "chess", held[0].Author.ID))
	s.Until("erased content is not used", func() bool {
		got = must(chess.Tune(s.Ctx, query))
		return items(got) == 122 && got.Earlier.Decisions+got.Later.Decisions == 1
	})

	s.Advance(48 * time.Hour)
	s.RenewSessions()
	assert.Equal(t, "items of the last day",
		items(must(s.Operator.Tune(s.Ctx, client.TuningQuery{Budget: 5, Days: 1}))), 0)
}

func checkTuningChanges(s *testserver.Site, chess *client.Client) {
	start := func(changes ...client.TuningChange) int {
		return testserver.StatusOf(0, chess.StartTuningShadows(s.Ctx, changes))
	}
	set := must(s.Node.Services().Spaces.Rules("chess").RuleSet(s.Ctx))
	good := client.TuningChange{
		Rule:       "toxicity",
		Generation: set.Generation,
		Thresholds: api.Thresholds{"hold.toxicity": 9},
	}
	stale := good
	stale.Generation--
	otherSetting := good
	otherSetting.Thresholds = api.Thresholds{"reject.toxicity": 9}
	inherited := good
	inherited.Rule = "spam"

	assert.Equal(s.T, "no changes", start(), 400)
	assert.Equal(s.T, "a stale generation", start(stale), 412)
	assert.Equal(s.T, "another setting", start(otherSetting), 400)
	assert.Equal(s.T, "an inherited rule", start(good, inherited), 400)
	assert.Equal(s.T, "the same rule twice", start(good, good), 400)
	assert.Equal(s.T, "a shadow after bad changes", must(chess.Rule(s.Ctx, "toxicity")).Shadow, nil)
	assert.Equal(s.T, "a good change", start(good), 200)
	assert.Equal(s.T, "the shadow", string(must(chess.Rule(s.Ctx, "toxicity")).Shadow.Config),
		`{"hold":{"toxicity":9}}`)
	assert.Equal(s.T, "the server's shadow", serverRule(s, "toxicity").Shadow, nil)
}
