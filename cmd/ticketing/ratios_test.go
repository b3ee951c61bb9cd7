package main

import (
	"strings"
	"testing"
)

func TestUndefinedRatiosAreNotZero(t *testing.T) {
	var out strings.Builder
	s := newScores()
	s.All.count(true, false, false) // one missed: recall and F1 are 0, and precision is 0 of 0
	s.complete(1)
	if err := (&app{out: &out}).printScores(s, 1); err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(strings.Fields(out.String()), " "); !strings.Contains(got, "n/a 0.0 % 0.0 %") ||
		strings.Count(got, "n/a") != 2 {
		t.Error(out.String())
	}
}
