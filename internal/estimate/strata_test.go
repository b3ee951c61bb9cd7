package estimate

import (
	"math"
	"testing"
)

func TestStratumTotal(t *testing.T) {
	for _, tc := range []struct {
		stratum Stratum
		want    Interval
	}{
		{Stratum{}, Interval{}},
		{Stratum{50, 50, 7}, Interval{7, 7, 7}},
		{Stratum{10, 9, 4}, Interval{40. / 9, 4, 5}},
		// In a huge stratum, the bounds are Clopper and Pearson's: 1 - 0.025^(1/20), and 18.71% to 81.29%.
		{Stratum{1_000_000, 20, 0}, Interval{0, 0, 168_433}},
		{Stratum{1_000_000, 10, 5}, Interval{500_000, 187_086, 812_914}},
	} {
		got, ok := tc.stratum.Total()
		slack := float64(tc.stratum.Size) / 100_000
		if !ok || got.Value != tc.want.Value || math.Abs(got.Low-tc.want.Low)+math.Abs(got.High-tc.want.High) > slack {
			t.Errorf("%v: %v, %v, want %v", tc.stratum, got, ok, tc.want)
		}
	}
	if _, ok := (Stratum{Size: 5}).Total(); ok {
		t.Error("a stratum without a sample has an estimate")
	}
}

func TestCompare(t *testing.T) {
	for _, tc := range []struct {
		a, b Interval
		want int
	}{
		{Exactly(0), Exactly(0), 0}, {Exactly(3), Exactly(1), 0}, {Exactly(30), Exactly(10), 1},
		{Exactly(10), Exactly(30), -1}, {Interval{30, 12, 50}, Exactly(10), 0},
	} {
		if got := Compare(tc.a, tc.b); got != tc.want {
			t.Errorf("%v and %v: %d, want %d", tc.a, tc.b, got, tc.want)
		}
	}
}
