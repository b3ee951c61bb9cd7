package models

import (
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func FuzzPolicyFor(f *testing.F) {
	for _, seed := range []string{
		"", " \n", "Be kind.\r\nNo\x00 ads.\x1b", "\xff", strings.Repeat("字", 40_000),
		strings.Repeat("親切に。", 10_000), strings.Repeat("Be kind. ", 4_000),
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, guidelines string) {
		s := domain.DefaultModelSettings()
		s.Format = domain.ModelFormatChat
		s.URL = "https://models.example"
		s.Policy, _ = policyFor(guidelines)
		if err := s.Validate(); err != nil {
			t.Error(err)
		}
		assert.Equal(t, "recognized as supplied", isSuppliedPolicy(s.Policy), true)
		assert.Equal(t, "after the editor has trimmed it", strings.TrimSpace(s.Policy), s.Policy)
	})
}

func TestLongGuidelinesEndWithAWholeSentence(t *testing.T) {
	policy, shortened := policyFor(strings.Repeat("Selling is allowed only on Sundays. ", 1_000))
	assert.Equal(t, "shortened", shortened, true)
	assert.Equal(t, "ends a sentence", strings.HasSuffix(policy, "on Sundays"), true)
}

func TestEstimateOfCalls(t *testing.T) {
	now := time.Date(2027, time.March, 31, 12, 0, 0, 0, time.UTC)
	calls := func(n int, ago time.Duration) []time.Time { return slices.Repeat([]time.Time{now.Add(-ago)}, n) }
	for _, tc := range []struct {
		name                   string
		calls                  []time.Time
		read                   time.Duration
		month, busiest, budget int
	}{
		{"no content", nil, estimateSpan, 0, 0, 200},
		{"a whole month", append(calls(40, day), calls(130, 9*day)...), estimateSpan, 0, 130, 300},
		{"three days", append(calls(100, day), calls(200, 2*day)...), 3 * day, 3_000, 200, 400},
		{"six hours", calls(500, time.Hour), 6 * time.Hour, 60_000, 500, 1_000},
		{"a spam wave", calls(9_000, 0), time.Minute, 0, 9_000, 18_000},
	} {
		e := estimateOf(tc.calls, now.Add(-tc.read), now)
		assert.Equal(t, tc.name+": calls", e.Calls, len(tc.calls))
		assert.Equal(t, tc.name, [3]int{e.Month, e.BusiestDay, e.budget()}, [3]int{tc.month, tc.busiest, tc.budget})
		assert.Equal(t, tc.name+" is incomplete", !e.From.IsZero(), tc.read < estimateSpan)
	}
}
