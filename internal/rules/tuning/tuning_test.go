package tuning

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

func history(change func(*Item)) *History {
	items, _ := scenario{daily: 400}.filled().simulate(rand.New(rand.NewPCG(1, 1)), 0, historyDays)
	for i := range items {
		change(&items[i])
	}
	return &History{Dials: defaultDials(), Items: items, From: start, To: start.Add(historyDays * day)}
}

func unchanged(*Item) {}

func TestStatuses(t *testing.T) {
	t.Parallel()
	noDials := history(unchanged)
	noDials.Drop(noDials.Dials[0])
	noDials.Drop(noDials.Dials[0])
	for _, tc := range []struct {
		name   string
		h      *History
		budget int
		want   string
	}{
		{"enough samples", history(unchanged), 20, api.TuningProposed},
		{"a budget below the word list's share", history(unchanged), 1, api.TuningUnreachable},
		{"no history", &History{Dials: defaultDials(), To: start}, 20, api.TuningTooFewSamples},
		{"no dials", noDials, 20, api.TuningNoThresholds},
		{"no reviews", history(func(it *Item) { it.Review = 0 }), 20, api.TuningTooFewSamples},
		{"only held content and reports", history(func(it *Item) {
			if it.Was == Published {
				it.Rate, it.Review = 0, 0
			}
		}), 20, api.TuningTooFewSamples},
		{"no recent samples", history(func(it *Item) {
			if it.At > start.Add(20*day).UnixMilli() {
				it.Rate = 0
			}
		}), 20, api.TuningTooFewSamples},
	} {
		got := Tune(tc.h, tc.budget)
		if proposed := tc.want == api.TuningProposed; got.Status != tc.want || (got.Proposal != nil) != proposed ||
			(got.Changes != nil) != proposed || (got.SuggestedPercent > 0) != (tc.want == api.TuningTooFewSamples) {
			t.Errorf("%s: %+v", tc.name, got)
		}
	}
	if with, without := Tune(history(unchanged), 20), Tune(noDials, 20); with.CurrentQueue != without.CurrentQueue {
		t.Errorf("dropping the dials changed the queue from %v to %v", with.CurrentQueue, without.CurrentQueue)
	}
}

func TestAdoptedProposalStands(t *testing.T) {
	t.Parallel()
	h := history(unchanged)
	first := Tune(h, 20).Proposal.Thresholds
	h.Dials[0].current, h.Dials[1].current = first[Spam]["hold"], first[Toxicity]["hold.toxicity"]
	if got := Tune(h, 20); got.Status != api.TuningUnchanged {
		t.Errorf("after %v: %+v", first, got.Changes)
	}
}

func TestLaterJudgmentsOnlyAffectTheReport(t *testing.T) {
	t.Parallel()
	plain := Tune(history(unchanged), 40)
	changed := Tune(history(func(it *Item) {
		if it.At >= plain.Later.From.UnixMilli() && it.Review != 0 && it.Levels[1] > 20 {
			it.Review = domain.Rejected
		}
	}), 40)
	if fmt.Sprint(plain.Changes) != fmt.Sprint(changed.Changes) || plain.Proposal.Missed == changed.Proposal.Missed {
		t.Errorf("%+v became %+v", plain.Proposal, changed.Proposal)
	}
}

func TestHistoryStartsWithSampling(t *testing.T) {
	t.Parallel()
	on := start.Add(10 * day)
	got := Tune(history(func(it *Item) {
		if it.At < on.UnixMilli() {
			it.Rate, it.Review = 0, 0
		}
	}), 20)
	if got.Status != api.TuningProposed || got.Earlier.From.Sub(on).Abs() > 12*time.Hour || got.Later.Days != 5 {
		t.Errorf("%+v", got)
	}
}

func TestPartialHistory(t *testing.T) {
	t.Parallel()
	end := start.Add(historyDays * day)
	truncated := func(read time.Duration) *History {
		h := history(unchanged)
		h.Items = slices.DeleteFunc(h.Items, func(it Item) bool { return it.At < end.Add(-read).UnixMilli() })
		h.From, h.Truncated = time.Time{}, true
		return h
	}
	for name, h := range map[string]*History{"nothing": truncated(-day), "minutes": truncated(20 * time.Minute),
		"hours": truncated(23 * time.Hour),
		"hours of sampling": history(func(it *Item) {
			if it.At < end.Add(-12*time.Hour).UnixMilli() {
				it.Rate, it.Review = 0, 0
			}
		})} {
		if got := Tune(h, 20); got.Status != "too_little_history" || got.CurrentQueue+got.SuggestedPercent != 0 {
			t.Errorf("%s: %+v", name, got)
		}
	}
	if got := Tune(truncated(10*day+12*time.Hour), 20); got.Earlier.Days+got.Later.Days != 10 || got.CurrentQueue == 0 {
		t.Errorf("ten days and a half: %+v", got)
	}
}

func TestWeights(t *testing.T) {
	t.Parallel()
	const bad, good, tenth, half = domain.Rejected, domain.Approved, 100_000, 500_000
	times := func(n int, it Item) []Item { return slices.Repeat([]Item{it}, n) }
	for _, tc := range []struct {
		name  string
		items []Item
		want  float64
	}{
		{"two rates", slices.Concat(times(90, Item{}), times(1, Item{Rate: tenth, Review: bad}),
			times(9, Item{Rate: tenth, Review: good}), times(10, Item{}),
			times(10, Item{Rate: half, Review: bad})), 30},
		{"reports outside the sample", slices.Concat(times(90, Item{Decision: bad}),
			times(1, Item{Rate: tenth, Review: bad}), times(9, Item{Rate: tenth, Review: good})), 10},
		{"a reported sample does not cover unreviewed ones", slices.Concat(times(90, Item{}),
			times(8, Item{Rate: tenth}), times(1, Item{Rate: tenth, Decision: bad}),
			times(1, Item{Rate: tenth, Review: good})), 10},
		{"a sampled queue item counts once", slices.Concat(times(3, Item{Was: Queued, Rate: tenth, Decision: bad,
			Review: bad}), times(5, Item{Was: Queued, Decision: good})), 3},
		{"a backlog with samples", slices.Concat(times(5, Item{Was: Queued, Decision: bad}),
			times(18, Item{Was: Queued}), times(1, Item{Was: Queued, Rate: tenth, Review: bad}),
			times(1, Item{Was: Queued, Rate: tenth, Review: good})), 15},
		{"a backlog without", slices.Concat(times(3, Item{Was: Queued, Decision: bad}),
			times(1, Item{Was: Queued, Decision: good}), times(8, Item{Was: Queued})), 9},
	} {
		got := newPeriod(tc.items, start, start, 1, 0).perDay(func(*Item) bool { return true }, true)
		if math.Abs(got.Value-tc.want) > 0.01 || got.Low > got.Value || got.High < got.Value {
			t.Errorf("%s: %+v violations, want %v", tc.name, got, tc.want)
		}
	}
}

func TestDials(t *testing.T) {
	t.Parallel()
	for _, tc := range [][2]string{{"links", `{"hold":3}`}, {Spam, `{"hold":500,"reject":900}`}, {Spam, `{"hold":"x"}`},
		{Toxicity, `{"hold":{}}`}, {Toxicity, `{"offsets":{"de":5}}`}, {Toxicity, `[]`}} {
		if dialFor(tc[0], tc[1]) != nil {
			t.Errorf("%v has a dial", tc)
		}
	}
	const config = `{"hold":{"threat":60,"insult":90},"languages":["en"]}`
	toxicity, spam := dialFor(Toxicity, config), dialFor(Spam, `{"reject":70}`)
	if got, err := toxicity.Apply([]byte(config), toxicity.Thresholds(85)); err != nil ||
		fmt.Sprint(dialFor(Toxicity, string(got)).Thresholds(85)) != "map[hold.insult:100 hold.threat:85]" {
		t.Errorf("%s, %v", got, err)
	}
	if _, err := spam.Apply([]byte(`{}`), api.Thresholds{"hold": 71}); domain.KindOf(err) != domain.Invalid {
		t.Errorf("a hold threshold above the reject threshold: %v", err)
	}
	scores := func(threat, insult uint16) domain.RuleOutcome {
		return domain.RuleOutcome{Labels: []string{"profanity", "threat", "insult"},
			LabelScores: []uint16{9_900, threat, insult}}
	}
	for _, tc := range []struct {
		dial *Dial
		item domain.Item
		o    domain.RuleOutcome
		want string
	}{
		{toxicity, domain.Item{Locale: "en-GB"}, scores(4_299, 5_000), "42 true"},
		{toxicity, domain.Item{}, scores(100, 9_000), "60 true"},
		{toxicity, domain.Item{}, scores(100, 10_000), "100 true"},
		{toxicity, domain.Item{Locale: "de"}, scores(9_000, 0), "0 false"},
		{toxicity, domain.Item{Roles: domain.RoleModerator}, scores(9_000, 0), "0 false"},
		{toxicity, domain.Item{}, domain.RuleOutcome{Labels: []string{"insult", "swearing_allowed"},
			LabelScores: []uint16{10_000, 0}}, "0 false"},
		{spam, domain.Item{}, domain.RuleOutcome{Score: 5_500}, "55 true"},
		{spam, domain.Item{}, domain.RuleOutcome{Score: 5_000, Labels: []string{"rate"}}, "0 false"},
		{spam, domain.Item{}, domain.RuleOutcome{Score: 5_500, Exempt: true}, "0 false"},
	} {
		if got := fmt.Sprint(tc.dial.Level(&tc.item, &tc.o)); got != tc.want {
			t.Errorf("%+v: %s, want %s", tc.o, got, tc.want)
		}
	}
}

// Applying thresholds leaves a configuration that has a dial.
func FuzzDialOf(f *testing.F) {
	f.Add(`{"hold":30,"reject":120}`)
	f.Add(`{"hold":{"threat":60,"insult":90}}`)
	f.Fuzz(func(t *testing.T, config string) {
		for _, rule := range []string{Spam, Toxicity} {
			d := dialFor(rule, config)
			if d == nil {
				continue
			}
			changed, err := d.Apply([]byte(config), d.Thresholds(1))
			if err == nil && dialFor(rule, string(changed)) == nil {
				t.Errorf("%s became %s", config, changed)
			}
		}
	})
}
