package web

import (
	"strings"

	"ticketing/gateway/edge"
)

// maxUnsearchedRules is the length of the longest list of rules that has no search field.
const maxUnsearchedRules = 12

// A RuleSearch filters a list of rules by the parameter "q", for the template "rule search".
type RuleSearch struct {
	Path         string // of the list
	Text         string
	Total, Found int // rules

	words []string
}

// RuleSearchOf returns the request's search in the list at a path. A malformed parameter counts as an empty one.
func RuleSearchOf(c *edge.Call, path string) *RuleSearch {
	text, _ := c.Query("q")
	text = strings.TrimSpace(text)
	return &RuleSearch{Path: path, Text: text, words: strings.Fields(strings.ToLower(text))}
}

// Add counts a rule, and reports whether every word of the search occurs in one of its texts.
func (s *RuleSearch) Add(texts ...string) (found bool) {
	s.Total++
	all := strings.ToLower(strings.Join(texts, "\n"))
	for _, word := range s.words {
		if !strings.Contains(all, word) {
			return false
		}
	}

	s.Found++
	return true
}

// Shown reports whether the page has the search field.
func (s *RuleSearch) Shown() bool { return s.Total > maxUnsearchedRules || s.Text != "" }
