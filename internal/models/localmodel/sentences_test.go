package localmodel

import (
	"slices"
	"strings"
	"testing"
)

func TestSentences(t *testing.T) {
	oneTokenPerRune := func(s string) []int32 { return []rune(strings.TrimSpace(s)) }
	for text, want := range map[string][]string{
		"":                                  nil,
		"Use v1.2! Ok. Next\nLast":          {"Use v1.2!", "Next", "Last"},
		"今天很好。明天下雨。":                        {"今天很好。", "明天下雨。"},
		"abcdefghijklmnopqrstuvwxyz0123456": {"abcdefghijklmn", "hijklmnopqrstu", "opqrstuvwxyz01", "tuvwxyz0123456"},
		strings.Repeat("abc. ", 1_000):      slices.Repeat([]string{"abc."}, sentenceBudget/4),
	} {
		var got []string
		for _, ids := range sentences(text, oneTokenPerRune) {
			got = append(got, string(ids))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%.40q: got %q, want %q", text, got, want)
		}
	}
}
