package statistics

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// A contentClass is a share of simulated content that the rules treat alike. The numbers were made up for this test.
type contentClass struct {
	share     float64
	status    domain.Status
	stoppedBy string
	truth     domain.Status // what every reviewer answers
}

// Rule a has a precision of 6/7 and a recall of 6/10. Together, the rules have 8/10 and 8/10.
var contentClasses = []contentClass{
	{0.06, domain.Rejected, "a", domain.Rejected},
	{0.01, domain.Rejected, "a", domain.Approved},
	{0.02, domain.Held, "b", domain.Rejected},
	{0.01, domain.Held, "b", domain.Approved},
	{0.02, domain.Approved, "", domain.Rejected},
	{0.88, domain.Approved, "", domain.Approved},
}

// A simulatedPeriod has decisions at constant sampling rates.
type simulatedPeriod struct {
	decisions        int
	allowed, stopped float64
	heldReviewed     float64 // the share of held samples that get a review
}

// binomial draws the number of successes in n trials, by skipping geometrically distributed runs of failures.
func binomial(r *rand.Rand, n int, p float64) (k int) {
	if p >= 1 {
		return n
	}
	for at := 0.0; ; k++ {
		if at += math.Floor(math.Log(1-r.Float64())/math.Log1p(-p)) + 1; at > float64(n) {
			return k
		}
	}
}

func (p simulatedPeriod) draw(r *rand.Rand) (groups []domain.QualityGroup) {
	for _, class := range contentClasses {
		j, rate := domain.QualityJudgments{Automatic: class.status}, p.stopped
		if class.status == domain.Approved {
			rate = p.allowed
		}
		j.Rate = uint32(math.Round(rate * domain.QualityFullRate))
		for _, rule := range []string{"a", "b"} {
			if rule == class.stoppedBy {
				j.StoppedBy = append(j.StoppedBy, rule)
			} else {
				j.PassedBy = append(j.PassedBy, rule)
			}
		}
		drawn := binomial(r, p.decisions, class.share*rate)
		reviewed := drawn
		if class.status == domain.Held {
			reviewed = binomial(r, drawn, p.heldReviewed)
		}
		if drawn > reviewed {
			groups = append(groups, domain.QualityGroup{Judgments: j, Count: drawn - reviewed})
		}
		if j.Review = class.truth; reviewed > 0 {
			groups = append(groups, domain.QualityGroup{Judgments: j, Count: reviewed})
		}
	}
	return groups
}

// coverage compares many estimates with the truth.
type coverage struct {
	truth, sum, widths float64
	runs, covered      int
}

func (c *coverage) add(e *api.QualityEstimate) {
	if e == nil {
		return
	}
	c.runs, c.sum, c.widths = c.runs+1, c.sum+e.Value, c.widths+e.High-e.Low
	if e.Low <= c.truth && c.truth <= e.High {
		c.covered++
	}
}

// check also limits the coverage from above where the sample is large, because a very wide interval always covers.
func (c *coverage) check(t *testing.T, name string, maxBias, maxCovered float64) {
	t.Helper()
	runs := float64(c.runs)
	covered, bias := float64(c.covered)/runs, c.sum/runs-c.truth
	t.Logf("%s: coverage %.3f, bias %+.3f, width %.3f", name, covered, bias, c.widths/runs)
	if c.runs < simulations*9/10 || covered < 0.93 || covered > maxCovered || math.Abs(bias) > maxBias {
		t.Errorf("%s: the estimate is off in %d runs", name, c.runs)
	}
}

const simulations = 2_000

func TestQualityEstimatesCoverTheTruth(t *testing.T) {
	for name, tc := range map[string]struct {
		periods             []simulatedPeriod
		maxBias, maxCovered float64
	}{
		"equal rates":       {[]simulatedPeriod{{20_000, 0.05, 0.05, 1}}, 0.005, 0.97},
		"different rates":   {[]simulatedPeriod{{100_000, 0.01, 0.1, 1}}, 0.005, 0.985},
		"rate change":       {[]simulatedPeriod{{50_000, 0.005, 0.2, 1}, {50_000, 0.03, 0.02, 1}}, 0.01, 0.99},
		"few held reviewed": {[]simulatedPeriod{{100_000, 0.01, 0.1, 0.2}}, 0.005, 0.995},
		"small sample":      {[]simulatedPeriod{{5_000, 0.01, 0.1, 1}}, 0.04, 1},
	} {
		t.Run(name, func(t *testing.T) {
			r := rand.New(rand.NewPCG(1, 2))
			all := [...]coverage{{truth: 0.8}, {truth: 0.8}, {truth: 6.0 / 7}, {truth: 0.6}}
			for range simulations {
				var counts domain.QualityCounts
				for _, p := range tc.periods {
					counts.Groups = append(counts.Groups, p.draw(r)...)
				}
				s := qualityOf(counts)
				for i, e := range []*api.QualityEstimate{s.Overall.Precision, s.Overall.Recall, s.Rules[0].Precision,
					s.Rules[0].Recall} {
					all[i].add(e)
				}
			}
			for i, name := range []string{"precision", "recall", "precision of a", "recall of a"} {
				all[i].check(t, name, tc.maxBias, tc.maxCovered)
			}
		})
	}
}

// Two moderators each misjudge 10% of the content, of which 30% is unacceptable.
func TestAgreementCoversTheTruth(t *testing.T) {
	const agree, rejects = 0.9*0.9 + 0.1*0.1, 0.3*0.9 + 0.7*0.1
	const chance = rejects*rejects + (1-rejects)*(1-rejects)
	share, kappa := coverage{truth: agree}, coverage{truth: (agree - chance) / (1 - chance)}
	r := rand.New(rand.NewPCG(3, 4))
	judge := func(bad bool) domain.Status {
		if bad != (r.Float64() < 0.1) {
			return domain.Rejected
		}
		return domain.Approved
	}
	for range simulations {
		pairs := map[[2]domain.Status]int{}
		for range 100 {
			bad := r.Float64() < 0.3
			pairs[[2]domain.Status{judge(bad), judge(bad)}]++
		}
		var counts domain.QualityCounts
		for pair, n := range pairs {
			counts.Groups = append(counts.Groups, domain.QualityGroup{Count: n,
				Judgments: domain.QualityJudgments{Human: pair[0], Review: pair[1], Moderator: domain.ID{1}}})
		}
		s := qualityOf(counts)
		share.add(s.Agreement.Share)
		kappa.add(s.Agreement.Kappa)
	}
	share.check(t, "share", 0.005, 0.97)
	kappa.check(t, "kappa", 0.01, 0.97)
}

func TestRecallNeedsReviewsOfAllowedContent(t *testing.T) {
	groups := []domain.QualityGroup{{Count: 50,
		Judgments: domain.QualityJudgments{Automatic: domain.Rejected, Rate: 100_000, Review: domain.Rejected}}}
	if s := qualityOf(domain.QualityCounts{Groups: groups}).Overall; s.Recall != nil || !s.Precision.Sufficient {
		t.Errorf("without allowed samples: %+v, %+v", s.Precision, s.Recall)
	}
	groups = append(groups, domain.QualityGroup{Count: 40,
		Judgments: domain.QualityJudgments{Automatic: domain.Approved, Rate: 10_000}})
	if recall := qualityOf(domain.QualityCounts{Groups: groups}).Overall.Recall; recall.Sufficient {
		t.Errorf("without reviews of the allowed samples: %+v", recall)
	}
}

// Decision IDs that differ only in their time are selected at the rate, and independently under another key.
func TestSelectionFollowsTheRateAndTheKey(t *testing.T) {
	one, other := &domain.QualitySampling{Key: [16]byte{1}}, &domain.QualitySampling{Key: [16]byte{2}}
	selected, both := 0, 0
	for i := range 50_000 {
		id := domain.NewID(7, time.UnixMilli(int64(i)), 0)
		if !one.Selects(id, 100_000) {
			continue
		}
		if selected++; other.Selects(id, 100_000) {
			both++
		}
	}
	if selected < 4_750 || selected > 5_250 || both < 420 || both > 580 {
		t.Errorf("%d selected, and %d under both keys", selected, both)
	}
}

func BenchmarkQualitySelection(b *testing.B) {
	q := &domain.QualitySampling{Spaces: map[string]domain.QualityRates{"": {Allowed: 10_000}}}
	b.ReportAllocs()
	for b.Loop() {
		rates, _ := q.Rates("chess")
		q.Selects(domain.ID{1}, rates.Allowed)
	}
}
