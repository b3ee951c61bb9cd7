package ruleconfig

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Lost describes the lists and groups of values that the next configuration drops, or shrinks to less than half, such
// as "match: 5 entries". A user who meant to change one number may not know that they existed.
func Lost(old, next []byte) []string {
	var was, is map[string]any
	if json.Unmarshal(old, &was) != nil || (len(next) > 0 && json.Unmarshal(next, &is) != nil) {
		return nil
	}
	delete(was, pinsMember) // the server adds the pins again
	all := lostRules(old, next)
	if len(all) > 0 {
		delete(was, "rules")
	}
	all = append(all, lost("", was, is)...)
	if slices.ContainsFunc(all, func(s string) bool { return strings.HasPrefix(s, "match: ") }) {
		return all
	}
	return append(all, lostWords(Lists(old), Lists(next))...)
}

// lostRules names every rule of the rule builder that the next configuration lacks. A moderator may have added it.
func lostRules(old, next []byte) (all []string) {
	var was, is struct{ Rules []struct{ Name string } }
	_ = json.Unmarshal(old, &was) // another plugin's configuration has no such rules
	_ = json.Unmarshal(next, &is)
	for _, r := range was.Rules {
		if r.Name != "" && !slices.Contains(is.Rules, r) {
			all = append(all, fmt.Sprintf("the rule %q", r.Name))
		}
	}
	return all
}

// lostWords describes the words and domains that are no longer in any list, if they are the majority of at least three,
// or a whole stored list.
func lostWords(was, is []List) []string {
	have := map[string]bool{}
	for _, l := range is {
		have[l.Stored] = true
		for _, e := range l.Entries {
			have[e] = true
		}
	}
	total := 0
	gone := 0
	for _, l := range was {
		if l.Stored != "" && !have[l.Stored] {
			return []string{"a long list of " + l.Kind}
		}
		for _, e := range l.Entries {
			total++
			if !have[e] {
				gone++
			}
		}
	}
	if total < 3 || 2*gone <= total {
		return nil
	}
	return []string{fmt.Sprintf("%d of %d words and domains", gone, total)}
}

func lost(prefix string, was, is map[string]any) (all []string) {
	for _, name := range slices.Sorted(maps.Keys(was)) {
		switch before := was[name].(type) {
		case map[string]any:
			now, there := is[name].(map[string]any)
			if there {
				all = append(all, lost(prefix+name+".", before, now)...)
			} else if len(before) > 0 {
				all = append(all, entries(prefix+name, len(before)))
			}
		case []any:
			now, _ := is[name].([]any)
			if gone := len(before) - len(now); gone > 0 && 2*len(now) < len(before) {
				all = append(all, entries(prefix+name, gone))
			}
		}
	}
	return all
}

func entries(name string, n int) string {
	if n == 1 {
		return name + ": 1 entry"
	}
	return fmt.Sprintf("%s: %d entries", name, n)
}
