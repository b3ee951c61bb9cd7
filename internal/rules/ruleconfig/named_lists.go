package ruleconfig

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"ticketing/internal/rules/conditions"
)

// pinsMember is the member of a conditions configuration that maps the names of lists to their versions.
const pinsMember = "namedLists"

// A Pin fixes the version of a named list.
type Pin struct {
	Digest string `json:"digest"`
}

// A ListRef is a condition that refers to a named list.
type ListRef struct {
	Path string // such as rules[0].when.all[1].value
	Rule string // the name of the rule that has the condition
	List string
	Kind string // Words or Domains
}

// ListRefs returns the references to named lists in a conditions configuration. A malformed configuration has none.
func ListRefs(config []byte) (refs []ListRef) {
	c, err := conditions.Decode(config)
	if err != nil {
		return nil
	}
	for _, use := range c.ListUses() {
		ref := ListRef{Path: use.Path, List: use.Name, Kind: Words}
		if use.Domains {
			ref.Kind = Domains
		}
		var i int
		_, _ = fmt.Sscanf(use.Path, "rules[%d]", &i) // every path starts like this
		ref.Rule = c.Rules[i].Name
		refs = append(refs, ref)
	}
	return refs
}

// Pins returns the list versions that a configuration was saved with, by list name.
func Pins(config []byte) (pins map[string]Pin) {
	if !bytes.Contains(config, []byte(pinsMember)) {
		return nil
	}
	var all map[string]json.RawMessage
	if json.Unmarshal(config, &all) != nil || json.Unmarshal(all[pinsMember], &pins) != nil {
		return nil
	}
	return pins
}

// WithPins returns a configuration that has exactly the given pins. A configuration that is not a JSON object, or that
// neither has nor gets pins, is returned as it is.
func WithPins(config []byte, pins map[string]Pin) []byte {
	all, err := members(config)
	if err != nil || !json.Valid(config) {
		return config
	}
	before := len(all)
	all = slices.DeleteFunc(all, func(m member) bool { return m.name == pinsMember })
	if len(pins) > 0 {
		value, _ := marshal(pins) // strings always encode
		all = append(all, member{pinsMember, value})
	} else if len(all) == before {
		return config
	}
	return object(all)
}

// NoConditions reports whether a conditions configuration is well-formed and has no rules. A misspelled member counts
// as a rule, so that validation reports it.
func NoConditions(config []byte) bool {
	all, err := members(config)
	if err != nil || !json.Valid(config) {
		return false
	}
	return !slices.ContainsFunc(all, func(m member) bool {
		var rules []json.RawMessage
		switch m.name {
		case pinsMember:
			return false
		case "judge_staff", "fold_letters":
			return json.Unmarshal(m.value, new(bool)) != nil
		case "rules", "any", "match", "regex":
			return json.Unmarshal(m.value, &rules) != nil || len(rules) > 0
		}
		return true
	})
}
