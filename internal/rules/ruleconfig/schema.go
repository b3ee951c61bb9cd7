package ruleconfig

import (
	"encoding/json"
	"slices"
)

// A form is the part of a set's schema that matters for creating a set.
type form struct {
	Required   []string                   `json:"required"`
	Properties map[string]json.RawMessage `json:"properties"`
	OneOf      []form                     `json:"oneOf"`
	AnyOf      []form                     `json:"anyOf"`
}

// Actions lists the valid actions of a set.
var Actions = []string{"flag", "hold", "reject"}

// Taken describes the options that a rule's schema allows for a new list.
type Taken struct {
	Lists     bool // lists can be created; some rules have none, or require more properties
	Actions   bool // a list can set its action
	Disguises bool // a list can match obfuscated spellings
}

// Takes returns the list options that a schema allows. A rule without a schema accepts any configuration.
func Takes(schema []byte) Taken {
	var s struct {
		Properties struct {
			Match *struct {
				Items *form `json:"items"`
			} `json:"match"`
		} `json:"properties"`
	}
	if len(schema) == 0 {
		return Taken{Lists: true}
	}
	if json.Unmarshal(schema, &s) != nil || s.Properties.Match == nil {
		return Taken{}
	}
	items := s.Properties.Match.Items
	if items == nil {
		return Taken{Lists: true}
	}
	for _, f := range slices.Concat([]form{*items}, items.OneOf, items.AnyOf) {
		has := func(name string) bool { _, ok := f.Properties[name]; return ok }
		if has(Words) && has("label") && len(f.Required) == 0 {
			return Taken{true, has("action"), has("disguised")}
		}
	}
	return Taken{}
}
