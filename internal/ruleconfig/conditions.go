package ruleconfig

import (
	"encoding/json"
	"slices"

	"github.com/go-json-experiment/json/jsontext"
)

// A Condition is one of the built-in rule conditions. It looks for words and domains, or for patterns, or for neither.
type Condition struct {
	Label         string   `json:"label,omitzero"`
	Words         Entries  `json:"words,omitzero"`
	Domains       Entries  `json:"domains,omitzero"`
	Patterns      []string `json:"patterns,omitzero"`
	YoungerHours  int      `json:"younger_hours,omitzero"`
	ApprovedBelow int      `json:"approved_below,omitzero"`
	Links         int      `json:"links,omitzero"`
	Kind          string   `json:"kind,omitzero"`
	Action        string   `json:"action,omitzero"`
	Detail        string   `json:"detail,omitzero"`
	// In is the member of the configuration that has it. With empty lists it is met by any text in AnyText alone.
	In string `json:"-"`
}

// Members of a configuration that have conditions.
const (
	AnyText    = "any"
	ByWords    = "match"
	ByPatterns = "regex"
)

var conditionMembers = [...]string{ByWords, ByPatterns, AnyText}

// Entries are a list in a configuration, or the name under which a long one is stored.
type Entries struct {
	List   []string
	Stored string
}

// MarshalJSON writes the one or the other.
func (e Entries) MarshalJSON() ([]byte, error) {
	if e.Stored != "" {
		return marshal(e.Stored)
	}
	return marshal(e.List)
}

// UnmarshalJSON reads the one or the other.
func (e *Entries) UnmarshalJSON(text []byte) error {
	if jsontext.Value(text).Kind() == '"' {
		return json.Unmarshal(text, &e.Stored)
	}
	return json.Unmarshal(text, &e.List)
}

// Any reports whether there is an entry.
func (e Entries) Any() bool { return len(e.List) > 0 || e.Stored != "" }

// Conditions returns those of a configuration, in the order in which the rule asks them.
func Conditions(config []byte) (all []Condition, err error) {
	has, err := members(config)
	if err != nil {
		return nil, err
	}
	for _, name := range conditionMembers {
		var some []Condition
		if i := slices.IndexFunc(has, func(m member) bool { return m.name == name }); i >= 0 {
			if err := json.Unmarshal(has[i].value, &some); err != nil {
				return nil, err
			}
		}
		for _, c := range some {
			c.In = name
			all = append(all, c)
		}
	}
	return all, nil
}

// PutConditions replaces the conditions of a configuration.
func PutConditions(config []byte, all []Condition) ([]byte, error) {
	for _, name := range conditionMembers {
		some := slices.DeleteFunc(append([]Condition{}, all...), func(c Condition) bool { return c.In != name })
		value, err := marshal(some)
		if err != nil {
			return nil, err
		}
		if config, err = Set(config, name, value); err != nil {
			return nil, err
		}
	}
	return config, nil
}
