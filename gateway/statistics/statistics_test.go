package statistics

import (
	"testing"
	"time"

	"ticketing/domain"
)

// Weeks begin on Monday, and the last period is the one in which now is.
func TestPeriods(t *testing.T) {
	sunday := time.Date(2026, 12, 27, 23, 59, 59, 0, time.UTC)
	for by, want := range map[string][2]string{byDay: {"2026-12-27", "2026-12-28"}, byWeek: {"2026-12-21", "2026-12-28"}} {
		at := periodBoundaries(by, sunday)
		n := len(at)
		if from, to := at[n-2].Format(time.DateOnly), at[n-1].Format(time.DateOnly); from != want[0] || to != want[1] {
			t.Errorf("by %s: the last one is from %s to %s", by, from, to)
		}
		if length := at[1].Sub(at[0]); at[n-1].Sub(at[0]) != time.Duration(n-1)*length {
			t.Errorf("by %s: they differ in length", by)
		}
	}
	monday := periodBoundaries(byWeek, sunday.Add(time.Second))
	if from := monday[len(monday)-2]; from.Weekday() != time.Monday || from.Day() != 28 {
		t.Errorf("on Monday a new week begins, not %v", from)
	}
}

// Each day is in one period, also the first and the last of it; what was before is in none.
func TestSums(t *testing.T) {
	at := periodBoundaries(byWeek, time.Date(2026, 12, 23, 0, 0, 0, 0, time.UTC))
	var found []domain.Figures
	for d := at[0].Add(-3 * day); d.Before(at[len(at)-1]); d = d.Add(day) {
		found = append(found, domain.Figures{From: d, Posts: 1})
	}
	for _, f := range sumByPeriod(found, at) {
		if f.Posts != 7 {
			t.Errorf("the week of %v has %d days", f.From, f.Posts)
		}
	}
}
