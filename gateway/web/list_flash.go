package web

import (
	"slices"
	"strconv"
	"strings"

	"ticketing/gateway/edge"
	"ticketing/internal/text/lists"
)

const (
	skippedValue = "skipped lines"
	// skippedFlashPrefix starts the part of a flash cookie that has the counts of skipped lines, separated by hyphens.
	skippedFlashPrefix = "!"
)

// CountSkipped adds the lines that were skipped in a list to the request's next flash message.
func CountSkipped(c *edge.Call, more lists.Skipped) {
	skipped, _ := c.UserValue(skippedValue).(lists.Skipped)
	for reason, n := range more {
		skipped[reason] += n
	}
	c.SetUserValue(skippedValue, skipped)
}

// skippedFlash returns the part of a flash cookie for the request's skipped lines, or "".
func skippedFlash(c *edge.Call) string {
	skipped, _ := c.UserValue(skippedValue).(lists.Skipped)
	if skipped == (lists.Skipped{}) {
		return ""
	}

	var numbers []string
	for _, n := range skipped {
		numbers = append(numbers, strconv.Itoa(n))
	}
	return "." + skippedFlashPrefix + strings.Join(numbers, "-")
}

// SkippedLines has the counts of [lists.Skipped] by name, for templates.
type SkippedLines struct{ Conditional, StyleRules, URLPatterns, Exceptions int }

// parseSkippedFlash returns the skipped lines in the parts of a flash cookie, or nil.
func parseSkippedFlash(parts []string) *SkippedLines {
	i := slices.IndexFunc(parts, func(part string) bool { return strings.HasPrefix(part, skippedFlashPrefix) })
	if i < 0 {
		return nil
	}

	var s lists.Skipped
	for reason, text := range strings.SplitN(parts[i][len(skippedFlashPrefix):], "-", len(s)) {
		s[reason], _ = strconv.Atoi(text) // only the user can have changed their cookie
	}
	return &SkippedLines{s[lists.Conditional], s[lists.StyleRule], s[lists.URLPattern], s[lists.Exception]}
}
