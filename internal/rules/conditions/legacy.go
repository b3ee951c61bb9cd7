package conditions

import (
	"cmp"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strings"
)

// A legacyCondition is an element of match, regex or any, in a configuration for version 1 of the plugin.
type legacyCondition struct {
	Label, Detail, Kind      string
	Action                   Action
	Words, Domains, Patterns []string
	YoungerHours             float64 `json:"younger_hours"`
	ApprovedBelow            float64 `json:"approved_below"`
	Links                    float64
}

// Upgrade converts the conditions of version 1 into equivalent rules, and appends them to Rules. It leaves a condition
// in place if no valid rule can express it, for example because it refers to a stored list by digest. Such a condition
// keeps working. If the result would exceed a limit, Upgrade changes nothing.
func (c *Config) Upgrade() {
	if len(c.Match)+len(c.Regex)+len(c.Any) == 0 {
		return
	}
	next := *c
	next.Rules = slices.Clone(c.Rules)
	next.Match = next.convert(c.Match, true)
	next.Regex = next.convert(c.Regex, true)
	next.Any = next.convert(c.Any, false)
	if next.Validate() == nil {
		*c = next
	}
}

// convert appends rules for a list of conditions and returns those that remain. searches says that a condition in this
// list never matches without words, domains or patterns.
func (c *Config) convert(list json.RawMessage, searches bool) json.RawMessage {
	var all, remaining []json.RawMessage
	if json.Unmarshal(list, &all) != nil {
		return list
	}
	for _, raw := range all {
		var old legacyCondition
		err := json.Unmarshal(raw, &old)
		r := Rule{
			Name:    c.freeName(old.Label),
			Action:  cmp.Or(old.Action, Hold),
			Label:   old.Label,
			Message: old.Detail,
			When:    old.node(),
		}
		if err != nil || (searches && len(old.Words)+len(old.Domains)+len(old.Patterns) == 0) ||
			strings.Contains(r.Message, "{{") || (&Config{Rules: []Rule{r}}).Validate() != nil {
			remaining = append(remaining, raw)
		} else {
			c.Rules = append(c.Rules, r)
		}
	}
	if remaining == nil {
		return nil
	}
	rest, _ := marshal(remaining) // valid JSON, just decoded
	return rest
}

// freeName returns a name that no rule has, preferably label.
func (c *Config) freeName(label string) string {
	name := strings.TrimSpace(label)
	hasName := func(r Rule) bool { return r.Name == name }
	for n := len(c.Rules) + 1; name == "" || slices.ContainsFunc(c.Rules, hasName); n++ {
		name = fmt.Sprintf("%s %d", cmp.Or(strings.TrimSpace(label), "Rule"), n)
	}
	return name
}

func (old *legacyCondition) node() Node {
	var all, found []Node
	add := func(to *[]Node, given bool, field, op string, value any) {
		if given {
			*to = append(*to, Node{Field: field, Op: op, Value: value})
		}
	}
	add(&found, len(old.Words) > 0, FieldContent, OpContainsWord, old.Words)
	add(&found, len(old.Domains) > 0, FieldLinkDomain, OpInDomains, old.Domains)
	add(&found, len(old.Patterns) > 0, FieldContent, OpMatches, old.Patterns)
	all = found
	if len(found) > 1 {
		all = []Node{{Any: found}}
	}
	add(&all, old.Kind != "", FieldKind, OpIs, []string{old.Kind})
	add(&all, old.YoungerHours > 0, FieldAge, OpLess, old.YoungerHours)
	add(&all, old.ApprovedBelow > 0, FieldApproved, OpLess, old.ApprovedBelow)
	add(&all, old.Links > 0, FieldLinkCount, OpAtLeast, old.Links)
	if len(all) == 0 {
		all = append(all, CatchAll())
	}
	return Node{All: all}
}

// legacyPatterns yields the regular expressions of version 1, with their paths.
func legacyPatterns(regex json.RawMessage) iter.Seq2[string, string] {
	var all []legacyCondition
	_ = json.Unmarshal(regex, &all) // the schema reports a wrong type
	return func(yield func(string, string) bool) {
		for i, old := range all {
			for n, pattern := range old.Patterns {
				if !yield(index(index("regex", i)+".patterns", n), pattern) {
					return
				}
			}
		}
	}
}
