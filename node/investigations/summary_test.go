package investigations

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
)

func TestFacetKeepsFrequentValuesInBoundedMemory(t *testing.T) {
	var f facet
	for i := range 5 * maxFacetValues {
		if f.add(fmt.Sprint(i), ""); i%100 == 0 {
			f.add("frequent", "")
		}
		if len(f.values) > maxFacetValues {
			t.Fatalf("it holds %d values", len(f.values))
		}
	}
	if top := f.top()[0]; top.Value != "frequent" || top.Count != 5*maxFacetValues/100 {
		t.Errorf("the most frequent value is %+v", top)
	}
}

func TestTimelineCountsEveryTimeInItsPeriod(t *testing.T) {
	r, now := rand.New(rand.NewPCG(1, 2)), time.Date(2026, 11, 23, 9, 0, 0, 0, time.UTC)
	for seconds := int64(1); seconds < 2_000*365*24*3600; seconds *= 3 {
		var line timeline
		times := make([]time.Time, 200)
		for i := range times {
			times[i] = time.Unix(now.Unix()-r.Int64N(seconds), 0)
			line.add(times[i])
		}
		periods, left := line.periods(), len(times)
		for _, p := range periods {
			var want uint64
			for _, at := range times {
				if !at.Before(p.From) && at.Before(p.To) {
					want, left = want+1, left-1
				}
			}
			if p.Count != want {
				t.Errorf("over %d s, the period %+v should count %d", seconds, p, want)
			}
		}
		if left != 0 || len(periods) > maxPeriods+1 {
			t.Errorf("over %d s, %d periods miss %d times", seconds, len(periods), left)
		}
	}
}
