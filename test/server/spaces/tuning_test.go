package spaces_test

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
	"sync/atomic"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/examples/data"
	"ticketing/internal/importer/youtube"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// tuningSite is a server whose clock can be set forward, and whose moderators know which sample comments are spam.
type tuningSite struct {
	*site
	ahead    *atomic.Int64
	comments []youtube.Row
	spam     map[string]bool
	sent     int
}

func newTuningSite(t *testing.T) *tuningSite {
	s := &tuningSite{ahead: new(atomic.Int64), spam: map[string]bool{}}
	now := func() time.Time { return time.Now().Add(time.Duration(s.ahead.Load())) }
	s.site = &site{testserver.StartWithClock(t, now), t, t.Context()}
	for _, slug := range []string{"chess", "golf"} {
		must(s.Operator.CreateSpace(s.ctx, slug, "The "+slug+" club"))
	}
	for _, name := range must(fs.Glob(data.Files, "*.csv")) {
		rows, _, err := youtube.Read(bytes.NewReader(must(data.Files.ReadFile(name))))
		s.comments = append(s.comments, must(rows, err)...)
	}
	rand.New(rand.NewPCG(1, 2)).Shuffle(len(s.comments), func(a, b int) {
		s.comments[a], s.comments[b] = s.comments[b], s.comments[a]
	})
	for _, c := range s.comments {
		s.spam[c.Text] = c.Spam
	}
	return s
}

func (s *tuningSite) wait(d time.Duration) {
	s.ahead.Add(int64(d))
	must(0, s.Operator.SignIn(s.ctx, testserver.OperatorEmail, testserver.OperatorPassword))
}

// send has the space chess evaluate comments, each by a new author. It returns those that were held, and the number of
// spam comments that were published.
func (s *tuningSite) send(comments []youtube.Row) (held []client.JudgedText, missed int) {
	for batch := range slices.Chunk(comments, 100) {
		var texts []client.JudgedText
		for _, c := range batch {
			s.sent++
			texts = append(texts, line(fmt.Sprint(s.sent), c.Text))
			texts[len(texts)-1].Keep = true
		}
		for i, v := range must(s.Operator.JudgeMany(s.ctx, "chess", texts)) {
			if v.Action == "hold" {
				held = append(held, texts[i])
			} else if v.Action != "reject" && batch[i].Spam {
				missed++
			}
		}
	}
	return held, missed
}

func (s *tuningSite) outcome(text string) string {
	if s.spam[text] {
		return domain.OutcomeReject
	}
	return domain.OutcomeApprove
}

func (s *tuningSite) decide(items []client.JudgedText) {
	concurrently(items, func(it client.JudgedText) {
		decision := client.ExternalDecision{ID: it.ID, Decision: s.outcome(it.Text)}
		must(s.Operator.DecideExternal(s.ctx, "chess", decision))
	})
}

func (s *tuningSite) reviewSamples() {
	chess := s.as(s.Operator.Token(), "chess")
	for open := true; open; {
		page := must(chess.QualitySamples(s.ctx, client.Page{Limit: 100}))
		concurrently(page.Items, func(x client.QualitySample) {
			must(chess.ReviewQualitySample(s.ctx, x.ID, s.outcome(x.Text)))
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

// submit sends the hidden fields of the page's form that has a field with a name.
func (s *tuningSite) submit(page, field string) {
	s.t.Helper()
	for _, form := range regexp.MustCompile(`(?s)<form method="post" action="([^"]*)".*?</form>`).
		FindAllStringSubmatch(page, -1) {
		values := url.Values{}
		for _, f := range regexp.MustCompile(`name="(\w+)" value="([^"]*)"`).FindAllStringSubmatch(form[0], -1) {
			values.Set(f[1], html.UnescapeString(f[2]))
		}
		if values.Has(field) {
			s.expect(s.Operator.Token(), "POST", form[1], values.Encode(), 303)
			return
		}
	}
	s.t.Fatalf("no form has the field %s: %s", field, page)
}

// The default rules see three days of sample comments, are tuned, and then see a fourth day.
func TestTuningPredictsTheQueue(t *testing.T) {
	shortrun.Skip(t, "moderates all sample comments")
	t.Parallel()
	const daily, budget = 390, 170
	s := newTuningSite(t)
	days := slices.Collect(slices.Chunk(s.comments, daily))
	must(s.Operator.SetQualityRates(s.ctx, client.QualityRates{AllowedPercent: 40, StoppedPercent: 1}))
	var heldBefore, missedBefore int
	for i, pause := range []time.Duration{25 * time.Hour, 24 * time.Hour, 23*time.Hour + time.Minute} {
		held, missed := s.send(days[i])
		heldBefore, missedBefore = len(held), missed
		s.decide(held)
		s.wait(pause)
	}
	query, path := client.TuningQuery{Budget: budget}, fmt.Sprint("/admin/tuning?budget=", budget)
	got := must(s.Operator.Tune(s.ctx, query))
	s.equal("from the queue alone", []any{got.Status, got.Proposal, got.Curve, got.Later.Decisions},
		[]any{api.TuningTooFewSamples, nil, "[]", heldBefore})

	s.reviewSamples()
	got = must(s.Operator.Tune(s.ctx, query))
	if got.Status != api.TuningProposed {
		t.Fatalf("%+v", got)
	}
	s.equal("the periods", []any{got.Earlier.Items, got.Later.Items, got.Later.Days}, []any{2 * daily, daily, 1})
	s.equal("the current queue", got.Current.Queue, heldBefore)
	s.submit(s.pageShows(s.Operator.Token(), "en", path, "would shorten the queue", "<polyline"), "changes")
	s.pageShows(s.Operator.Token(), "en", "/admin/tuning", "New thresholds are being tested", "/plugins/spam/change/promote")
	must(0, s.Operator.StartTuningShadows(s.ctx, got.Changes)) // again, without effect
	held, _ := s.send(days[2])
	s.equal("the queue beside the shadows", len(held), heldBefore)
	s.equal("audit entries", len(s.auditEntries(s.Operator, client.AuditFilter{Action: "rule"})), len(got.Changes))

	for _, c := range got.Changes {
		must(s.Operator.Promote(s.ctx, c.Rule, client.Promotion{To: "active"}))
	}
	held, missed := s.send(days[2])
	s.equal("the queue of the later period's comments", len(held), got.Proposal.Queue)
	fresh, missedFresh := s.send(days[3])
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
	s := newTuningSite(t)
	olga, moe := s.person("Olga", "operator", "chess"), s.person("Moe", "moderator", "chess")
	chess, golf := s.as(olga.Token(), "chess"), s.as(s.Operator.Token(), "golf")
	query := client.TuningQuery{Budget: 20}
	s.conditions("chess", onWord("zugzwang", "hold"), onWord("gambit", "hold"), onWord("sub4sub", "flag"))
	held, _ := s.send(append(s.comments[:120:120], youtube.Row{Text: "A fine gambit"},
		youtube.Row{Text: "sub4sub, check out my channel"}, youtube.Row{Text: "A fine game"}))
	items := func(t client.Tuning) int { return t.Earlier.Items + t.Later.Items }

	got := must(chess.Tune(s.ctx, query))
	s.equal("with inherited rules", []any{got.Status, got.Untuned, items(got)},
		"[no_thresholds [{spam inherited} {toxicity inherited}] 123]")
	s.equal("ineffective rules", got.Ineffective, "[{conditions sub4sub 123 1} {conditions zugzwang 123 0}]")
	s.equal("another space's items", items(must(golf.Tune(s.ctx, query))), 0)
	s.equal("tuning another space", statusOf(s.as(olga.Token(), "golf").Tune(s.ctx, query)), 403)
	s.equal("tuning the server", statusOf(olga.Tune(s.ctx, query)), 403)
	s.equal("a moderator", statusOf(s.as(moe.Token(), "chess").Tune(s.ctx, query)), 403)
	for _, bad := range []client.TuningQuery{{}, {Budget: -1}, {Budget: 1e7}, {Budget: 5, Days: 91}} {
		s.equal(fmt.Sprint(bad), statusOf(chess.Tune(s.ctx, bad)), 400)
	}
	s.pageSays(olga, "GET", "/admin/tuning?space=chess&budget=many", "", 400, "Enter a whole number", `value="many"`)

	must(s.Operator.ReportExternal(s.ctx, "chess", client.ExternalReport{ID: "123", Reason: "Spam",
		Author: api.ExternalPerson{ID: "by-123"}, Reporter: api.ExternalPerson{ID: "kim"}}))
	s.until("a report adds to the queue", func() bool {
		return must(chess.Tune(s.ctx, query)).CurrentQueue > got.CurrentQueue
	})
	got = must(chess.Tune(s.ctx, query))
	s.ownRule("chess", "toxicity", `{"hold":{"toxicity":1}}`) // new, so all items are evaluated again
	if stricter := must(chess.Tune(s.ctx, query)); stricter.CurrentQueue <= got.CurrentQueue {
		t.Errorf("a stricter rule leaves the queue at %v", stricter.CurrentQueue)
	}
	s.submit(s.pageSays(olga, "GET", "/admin/tuning?space=chess&budget=20", "", 200, "too few random samples",
		"Turn on sampling", "zugzwang"), "allowedPercent")
	s.equal("the rates", must(chess.QualitySettings(s.ctx)), "{{8.1 8.1 0} false}")
	checksTuningChanges(s, chess)

	s.decide(held[:2])
	ban := client.NewSanction{Kind: "ban", Reason: "Spam", RemoveContent: true}
	ban.Author.ID = held[2].Author.ID
	s.awaitContent(must(s.Operator.CreateSanction(s.ctx, "chess", ban)).ID, "removed")
	removal := client.NewBulkAction{Action: domain.BulkRemove}
	removal.When = []byte(`{"field":"text","op":"containsWord","value":["gambit"]}`)
	bulk := must(chess.StartBulkAction(s.ctx, removal))
	s.until("the bulk action is done", func() bool {
		return must(chess.BulkAction(s.ctx, bulk.ID)).State == domain.RecallDone
	})
	got = must(chess.Tune(s.ctx, query))
	s.equal("decisions, without the ban's and the bulk action's", got.Earlier.Decisions+got.Later.Decisions, 2)

	must(0, s.Operator.EraseExternalAuthor(s.ctx, "chess", held[0].Author.ID))
	s.until("erased content is not used", func() bool {
		got = must(chess.Tune(s.ctx, query))
		return items(got) == 122 && got.Earlier.Decisions+got.Later.Decisions == 1
	})
	s.wait(48 * time.Hour)
	s.equal("items of the last day", items(must(s.Operator.Tune(s.ctx, client.TuningQuery{Budget: 5, Days: 1}))), 0)
}

func checksTuningChanges(s *tuningSite, chess *client.Client) {
	start := func(changes ...client.TuningChange) int { return statusOf(0, chess.StartTuningShadows(s.ctx, changes)) }
	set := must(s.Node.Services().Spaces.Rules("chess").RuleSet(s.ctx))
	good := client.TuningChange{Rule: "toxicity", Generation: set.Generation,
		Thresholds: api.Thresholds{"hold.toxicity": 9}}
	stale, otherSetting, inherited := good, good, good
	stale.Generation--
	otherSetting.Thresholds, inherited.Rule = api.Thresholds{"reject.toxicity": 9}, "spam"
	s.equal("bad changes", []int{start(), start(stale), start(otherSetting), start(good, inherited), start(good, good)},
		"[400 412 400 400 400]")
	s.equal("a shadow after bad changes", must(chess.Rule(s.ctx, "toxicity")).Shadow, nil)
	s.equal("a good change", start(good), 0)
	s.equal("the shadow", string(must(chess.Rule(s.ctx, "toxicity")).Shadow.Config), `{"hold":{"toxicity":9}}`)
	s.equal("the server's shadow", s.rule("toxicity").Shadow, nil)
}
