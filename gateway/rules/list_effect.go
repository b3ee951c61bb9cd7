package rules

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
)

// listActions say what the action of a list does.
var listActions = map[string]string{
	"flag":   "is published with a label",
	"hold":   "is held for review",
	"reject": "is rejected without review",
}

// listSet holds the members of a set in "match" that decide what a match does.
type listSet struct {
	Signal string `json:"signal"`
	Points int    `json:"points"`
	// Further conditions, which the rule conditions adds to a list.
	YoungerHours  int    `json:"younger_hours"`
	ApprovedBelow int    `json:"approved_below"`
	Links         int    `json:"links"`
	Kind          string `json:"kind"`
}

// Effect says what a match in the shown list does, or returns "" if the rule's configuration does not tell.
func (p *listsPage) Effect() string {
	var config struct {
		Match []jsontext.Value `json:"match"`
	}
	var set listSet
	if json.Unmarshal(p.Rule.Config, &config) == nil && p.List.Set < len(config.Match) {
		_ = json.Unmarshal(config.Match[p.List.Set], &set) // a bare list has no members
	}
	var schema any
	if v := p.Version(p.Rule.Active); v != nil {
		_ = json.Unmarshal(v.Manifest.Config, &schema) // a rule need not have a schema
	}
	action := listActions[cmp.Or(p.List.Action, defaultAction(schema))]
	switch {
	case set.Signal == "known-site":
		return "One link to a domain in this list does not count toward the spam score."
	case set.Signal == "ordinary":
		return fmt.Sprintf("A match takes %d points off the spam score of other phrases.", set.Points)
	case set.Signal != "":
		return fmt.Sprintf("A match adds %d points to the spam score, as %s.", set.Points, set.Signal)
	case action == "":
		return ""
	case set != listSet{}:
		return "Content that matches this list and meets its other conditions " + action + "."
	}
	return "Content that matches this list " + action + "."
}

// defaultAction returns the default that a JSON schema gives to a member named action, or "".
func defaultAction(schema any) (found string) {
	switch node := schema.(type) {
	case []any:
		for _, child := range node {
			found = max(found, defaultAction(child))
		}
	case map[string]any:
		action, _ := node["action"].(map[string]any)
		found, _ = action["default"].(string)
		for _, child := range node {
			found = max(found, defaultAction(child))
		}
	}
	return found
}
