package tuning

import (
	"cmp"
	"flag"
	"math"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

var runs = flag.Int("runs", 2, "seeds for each simulated scenario")

const (
	historyDays = 28
	futureDays  = 14
)

// A scenario is a site with a known truth. Zero fields get the defaults of [scenario.filled].
type scenario struct {
	name          string
	daily, budget int
	spam, abuse   float64 // shares of all items
	blur          float64 // the spread of scores around their class's mean
	rate          float64 // of sampling
	reviewed      float64 // the share of samples
	reported      float64 // the share of published violations
	decides       func(it *Item) bool
	day           func(n int, s *scenario) // changes a copy for one day
	lump          int                      // spam scores are multiples of this
	overlap       bool                     // spam also has high toxicity scores
	mistakes      float64                  // the share of human judgments that are wrong
	unpredictable bool                     // the future differs, so the budget is checked in the later period
}

func (s scenario) filled() scenario {
	s.daily, s.budget, s.lump = cmp.Or(s.daily, 1000), cmp.Or(s.budget, 100), cmp.Or(s.lump, 1)
	s.spam, s.abuse, s.blur = cmp.Or(s.spam, 0.05), cmp.Or(s.abuse, 0.03), cmp.Or(s.blur, 1)
	s.rate, s.reviewed, s.reported = cmp.Or(s.rate, 0.03), cmp.Or(s.reviewed, 0.9), cmp.Or(s.reported, 0.1)
	return s
}

func defaultDials() []*Dial {
	return []*Dial{dialFor(Spam, `{"hold":30,"reject":120}`), dialFor(Toxicity, `{"hold":{"toxicity":80}}`)}
}

var start = time.Date(2026, time.March, 2, 0, 0, 0, 0, time.UTC)

// simulate returns the items of some days under the default thresholds, and which of them are violations.
func (s scenario) simulate(rng *rand.Rand, first, days int) (items []Item, truth []bool) {
	for n := first; n < first+days; n++ {
		today := s
		if s.day != nil {
			s.day(n, &today)
		}
		count := float64(today.daily)
		for range int(count + rng.NormFloat64()*math.Sqrt(count)) {
			it, violation := today.item(rng)
			it.At = start.Add(time.Duration((float64(n) + rng.Float64()) * float64(day))).UnixMilli()
			items, truth = append(items, it), append(truth, violation)
		}
	}
	return items, truth
}

func (s *scenario) item(rng *rand.Rand) (it Item, violation bool) {
	score := func(high bool, low, up float64) int {
		if high {
			low = up
		}
		return int(100 / (1 + math.Exp(-low-s.blur*rng.NormFloat64())))
	}
	kind := rng.Float64()
	spam, abuse := kind < s.spam, kind >= s.spam && kind < s.spam+s.abuse
	violation = spam || abuse
	it.Levels[0] = uint8(score(spam, -2.8, -0.2) / s.lump * s.lump)
	it.Levels[1] = uint8(score(abuse || spam && s.overlap, -1.8, 1))
	if rng.Float64() < 0.005 {
		it.Base = Queued // by a word list
	} else if it.Levels[0] > 90 {
		it.Base = Stopped
	}
	if it.Was = it.Base; it.held(steps{30, 80}) {
		it.Was = Queued
	}
	judge := func() domain.Status {
		if violation != (rng.Float64() < s.mistakes) {
			return domain.Rejected
		}
		return domain.Approved
	}
	it.Disputed = it.Was == Published && violation && rng.Float64() < s.reported
	if it.Disputed || it.Was == Queued && (s.decides == nil || s.decides(&it)) {
		it.Decision = judge()
	}
	if rng.Float64() < s.rate {
		// The moderator who decided about an item may not review it.
		if it.Rate = uint32(s.rate * domain.QualityFullRate); it.Decision == 0 && rng.Float64() < s.reviewed {
			it.Review = judge()
		}
	}
	return it, violation
}

// actual returns the true queue and missed violations per day, for every choice of steps.
func actual(items []Item, truth []bool, days float64) *grid {
	var bad []Item
	for i, it := range items {
		if it.Disputed = false; truth[i] {
			bad = append(bad, it)
		}
	}
	g := newGrid(&period{items: items, TuningPeriod: api.TuningPeriod{Days: days}}, new(risk), defaultDials())
	for a := range g.cells {
		for b := range g.cells {
			g.cells[a][b].missed = 0
		}
	}
	for _, it := range bad {
		for a := int(it.Levels[0]) + 1; it.Base == Published && a <= maxStep; a++ {
			for b := int(it.Levels[1]) + 1; b <= maxStep; b++ {
				g.cells[a][b].missed += 1 / days
			}
		}
	}
	return g
}

// A trial is the result of one seed.
type trial struct {
	later, future float64 // the queue's relative distance from the budget
	// Missed violations per day: as reported and in truth for the later period, and for the future under the proposal
	// and under the best thresholds that hindsight finds for the same queue.
	reported              api.TuningEstimate
	truth, missed, oracle float64
	drift                 bool
}

func (s scenario) try(t *testing.T, seed uint64) (r trial) {
	rng := rand.New(rand.NewPCG(seed, domain.Hash64([]byte(s.name))))
	earlier, _ := s.simulate(rng, 0, historyDays-7)
	later, laterTruth := s.simulate(rng, historyDays-7, 7)
	got := Tune(&History{Dials: defaultDials(), Items: slices.Concat(earlier, later), From: start,
		To: start.Add(historyDays * day)}, s.budget)
	p := cmp.Or(got.Proposal, got.Current)
	if got.Status != api.TuningProposed && got.Status != api.TuningUnchanged {
		t.Fatalf("seed %d: %+v", seed, got)
	}
	chosen := steps{p.Thresholds[Spam]["hold"], p.Thresholds[Toxicity]["hold.toxicity"]}
	coming, truth := s.simulate(rng, historyDays, futureDays)
	future := actual(coming, truth, futureDays)
	best, _ := future.best(future.queue(chosen))
	queue := 0.0 // counted without a grid, which is under test
	for i := range coming {
		if coming[i].held(chosen) || coming[i].Disputed {
			queue++
		}
	}
	return trial{later: p.Queue/float64(s.budget) - 1, future: queue/futureDays/float64(s.budget) - 1,
		reported: p.Missed, truth: actual(later, laterTruth, 7).missed(chosen), missed: future.missed(chosen),
		oracle: future.missed(best), drift: got.Drift != nil}
}

var scenarios = []scenario{
	{name: "steady"},
	{name: "half the current queue", budget: 45},
	{name: "three times the current queue", budget: 250},
	{name: "weekends double", day: func(n int, s *scenario) { s.daily *= 1 + n%7/5 }},
	{name: "overloaded team", budget: 50, decides: func(it *Item) bool { return it.Levels[0] >= 55 }},
	{name: "sampling rate changes", day: func(n int, s *scenario) { s.rate = []float64{0.1, 0.01}[n/5%2] }},
	{name: "traffic grew by half", day: func(n int, s *scenario) { s.daily += s.daily / 2 * min(n/18, 1) }},
	{name: "a spam wave in the earlier period", day: wave(9)},
	{name: "a spam wave in the later period", day: wave(24)},

	// The method was not adapted to the following scenarios.
	{name: "small site", daily: 150, budget: 20, rate: 0.1},
	{name: "busy site", daily: 4000, budget: 300, rate: 0.005},
	{name: "mostly spam", spam: 0.45, budget: 350, rate: 0.05},
	{name: "rare violations", spam: 0.004, abuse: 0.002, budget: 40},
	{name: "weak scores", blur: 1.8, budget: 200},
	{name: "coarse spam scores", lump: 15},
	{name: "spam is also toxic", overlap: true},
	{name: "half the samples unreviewed, many reports", reviewed: 0.5, reported: 0.6},
	{name: "a tenth of judgments wrong", mistakes: 0.1},
	{name: "spam doubled", day: func(n int, s *scenario) { s.spam *= float64(1 + min(n/20, 1)) }},
	{name: "one busy day a week", budget: 120, day: func(n int, s *scenario) { s.daily *= 1 + 3*count(n%7 == 2) }},
	{name: "volume varies by day", day: func(n int, s *scenario) { s.daily += n*n*n%11*50 - 250 }},
	{name: "a two-day outage", day: func(n int, s *scenario) { s.daily -= s.daily * count(n/2 == 3) }},
	{name: "traffic fell by a third", day: func(n int, s *scenario) { s.daily -= s.daily / 3 * min(n/15, 1) }},
	{name: "traffic grows 0.5% a day", day: growth(1.005), unpredictable: true},
	{name: "traffic grows 2% a day", day: growth(1.02), unpredictable: true},
	{name: "spam doubles afterward", unpredictable: true, day: func(n int, s *scenario) {
		s.spam *= float64(1 + n/historyDays)
	}},
}

func wave(on int) func(int, *scenario) {
	return func(n int, s *scenario) { s.spam *= float64(1 + 7*count(n == on)) }
}

func growth(daily float64) func(int, *scenario) {
	return func(n int, s *scenario) { s.daily = int(float64(s.daily) * math.Pow(daily, float64(n))) }
}

// Thresholds are fitted on three weeks and reported on the fourth. The two weeks after that are unknown to the tuner.
func TestSimulatedBudgets(t *testing.T) {
	t.Parallel()
	var intervals, hits atomic.Int64 // of all scenarios, because each has too few runs to show a rate of 95%
	t.Cleanup(func() {
		if 100*hits.Load() < 88*intervals.Load() {
			t.Errorf("only %d of %d intervals contain the true number of violations", hits.Load(), intervals.Load())
		}
	})
	for _, s := range scenarios {
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			var within, covered, drifted int
			var sum, worst trial
			for seed := range uint64(*runs) {
				r := s.filled().try(t, seed)
				worst.later, worst.future = max(worst.later, math.Abs(r.later)), max(worst.future, math.Abs(r.future))
				sum.reported.Value += r.reported.Value
				sum.truth, sum.missed, sum.oracle = sum.truth+r.truth, sum.missed+r.missed, sum.oracle+r.oracle
				within += count(math.Abs(r.future) <= 0.15)
				covered += count(r.reported.Low <= r.truth && r.truth <= r.reported.High)
				drifted += count(r.drift)
			}
			n := float64(*runs)
			t.Logf("%s: future queue within 15%% in %d of %d runs, worst %.0f%% (later period %.0f%%), drift in %d; "+
				"missed: reported %.1f, true %.1f, covered in %d; future %.1f, best possible %.1f", s.name, within,
				*runs, 100*worst.future, 100*worst.later, drifted, sum.reported.Value/n, sum.truth/n, covered,
				sum.missed/n, sum.oracle/n)
			if s.unpredictable && worst.later > 0.15 || !s.unpredictable && float64(within) < 0.9*n {
				t.Error("the queue misses the budget")
			}
			if s.mistakes == 0 {
				intervals.Add(int64(*runs))
				hits.Add(int64(covered))
			}
			if !s.unpredictable && sum.missed > 1.3*sum.oracle+n {
				t.Error("the thresholds miss far more than necessary")
			}
		})
	}
}

func count(b bool) int {
	if b {
		return 1
	}
	return 0
}

func dialFor(rule, config string) *Dial {
	return DialOf(&domain.Rule{Name: rule, Active: domain.Digest{1}, Config: []byte(config), Changed: 7})
}
