package estimate

import (
	"fmt"
	"testing"
)

func events(n int, weight float64) (e Events) {
	e.Add(n, weight)
	return e
}

func format(in Interval, ok bool) string {
	if !ok {
		return "none"
	}
	return fmt.Sprintf("%.4f %.4f %.4f", in.Value, in.Low, in.High)
}

// The expected bounds solve (p − x/n)² = z²·p(1 − p)/n for p.
func TestEqualWeightsGiveTheWilsonInterval(t *testing.T) {
	for _, tc := range []struct {
		hits, misses int
		want         string
	}{
		{0, 0, "none"},
		{0, 20, "0.0000 0.0000 0.1611"},
		{20, 0, "1.0000 0.8389 1.0000"},
		{1, 28, "0.0345 0.0061 0.1718"},
		{81, 182, "0.3080 0.2553 0.3662"},
	} {
		for _, weight := range []float64{1, 37.5, 1e6} {
			if got := format(Proportion(events(tc.hits, weight), events(tc.misses, weight))); got != tc.want {
				t.Errorf("%d and %d of weight %v: %s, want %s", tc.hits, tc.misses, weight, got, tc.want)
			}
		}
	}
}

// One unseen miss would stand for more events than all the hits together.
func TestUnseenHeavyMissesWidenTheInterval(t *testing.T) {
	var misses Events
	misses.Allow(100)
	if in, _ := Proportion(events(30, 2), misses); in.Value != 1 || in.Low > 0.2 {
		t.Errorf("%+v", in)
	}
}

func TestKappa(t *testing.T) {
	for table, want := range map[Table]string{
		{{20, 5}, {10, 15}}: "0.4000", // 70% agree, and 50% would by chance
		{{5, 0}, {0, 5}}:    "1.0000",
		{{0, 5}, {5, 0}}:    "-1.000",
		{{50, 0}, {0, 0}}:   "none",
		{{50, 0}, {3, 0}}:   "none",
		{}:                  "none",
	} {
		if got := format(table.Kappa()); got[:len(want)] != want {
			t.Errorf("%v: %s, want %s", table, got, want)
		}
	}
}
