package tuning

import (
	"math"
	"slices"
	"time"

	"ticketing/domain"
)

// drifted reports whether the periods' daily queues differ by more than the tolerance, and by more than two standard
// errors of Poisson counts. One day of a spam wave is no drift, so the later period's busiest day is left out, and the
// same share of the earlier period's.
func drifted(earlier, later *period, s steps) bool {
	leftOut := 0.0
	if later.Days >= 3 {
		leftOut = 1 / later.Days
	}
	before := earlier.usualQueue(s, leftOut)
	after := later.usualQueue(s, leftOut)
	chance := 2 * math.Sqrt((before/earlier.Days+after/later.Days)/(1-leftOut))
	return math.Abs(after-before) > max(tolerance*before, chance)
}

// usualQueue returns the daily queue without a share of the busiest days.
func (p *period) usualQueue(s steps, leftOut float64) (queue float64) {
	days := slices.Sorted(slices.Values(p.dailyQueues(s)))
	busiest := int(math.Round(leftOut * p.Days))
	for _, n := range days[:len(days)-busiest] {
		queue += n
	}
	return queue / (p.Days - float64(busiest))
}

// withoutWave leaves out a day whose queue was more than twice that of any other. A period of less than two weeks
// stays as it is, because such a day may come every week. The result has no strata.
func (p *period) withoutWave(s steps) *period {
	days := p.dailyQueues(s)
	wave := slices.Index(days, slices.Max(days))
	if p.Days < 14 || days[wave] <= 2*slices.Max(slices.Concat(days[:wave], days[wave+1:])) {
		return p
	}
	rest := &period{
		TuningPeriod: p.TuningPeriod,
		items:        slices.DeleteFunc(slices.Clone(p.items), func(it Item) bool { return p.dayOf(&it) == wave }),
	}
	rest.Days--
	return rest
}

// dailyQueues returns the queue of each day, by dayOf.
func (p *period) dailyQueues(s steps) []float64 {
	days := make([]float64, domain.QualityKeptDays+1)
	for i := range p.items {
		if it := &p.items[i]; it.held(s) || it.Disputed {
			days[p.dayOf(it)]++
		}
	}
	return days
}

// dayOf counts the whole days from an item to the period's end.
func (p *period) dayOf(it *Item) int {
	return min(max(int(p.To.Sub(time.UnixMilli(it.At))/day), 0), domain.QualityKeptDays)
}
