package presets

import (
	"encoding/json"
	"slices"
)

var prompts = Preset{
	Name:    "prompts",
	Title:   "Prompts",
	lenient: true,
	off:     []string{"spam", "links", "velocity", "repeat"},
	Description: "For the input and output of language models. Turns off the rules about links, spam and rates, and " +
		"takes link shorteners off the blocklist. Holds insults, strong swearing, threats and hate.",
}

// shortenerLabel marks the link shorteners among the blocklist's sets.
const shortenerLabel = "link-shortener"

// linkSteps returns the changes to the rules that only the prompts preset manages. Another preset reverses them if the
// space is without a spam rule, as it is after the prompts preset.
func (p Preset) linkSteps(s *State) []Step {
	apply := p.Name == prompts.Name
	if spam := s.rule(managedRule{name: "spam"}); !apply && (spam.inherited() || on(&spam.own) || !on(&spam.server)) {
		return nil
	}
	var steps []Step
	if links := s.rule(managedRule{name: "links"}); apply || !on(&links.own) {
		steps = append(steps, links.plan(&p))
	}
	list := s.rule(managedRule{name: "blocklist", paths: []string{"match"}})
	if sets, changed := list.blocklistSets(apply); changed {
		match, _ := json.Marshal(sets) // they were decoded from JSON
		p.settings = map[string]map[string]string{list.name: {"match": string(match)}}
		steps = append(steps, list.plan(&p))
	} else if apply && !list.inherited() && list.outdated(&list.own) {
		list.paths = nil // only the version changes
		steps = append(steps, list.plan(&p))
	}
	return steps
}

// blocklistSets returns the sets that the space's own blocklist needs to match what it matches now, but without or with
// the server's link shorteners.
func (r *ruleState) blocklistSets(dropShorteners bool) (sets []json.RawMessage, changed bool) {
	var own, server []json.RawMessage // a rule that is off, or has other settings, has no sets
	if on(&r.own) {
		_ = json.Unmarshal([]byte(valueAt(r.own.Config, "match")), &own)
	}
	if on(&r.server) {
		_ = json.Unmarshal([]byte(valueAt(r.server.Config, "match")), &server)
	}
	isShortener := func(set json.RawMessage) bool { return valueAt(set, "label") == `"`+shortenerLabel+`"` }
	if !dropShorteners {
		i := slices.IndexFunc(server, isShortener)
		if i < 0 || r.inherited() || !on(&r.own) || slices.ContainsFunc(own, isShortener) {
			return nil, false
		}
		return slices.Insert(own, min(i, len(own)), server[i]), true
	}
	if r.inherited() {
		own = append(server, own...)
	}
	sets = slices.DeleteFunc(own, isShortener)
	return sets, len(sets) < len(own)
}
