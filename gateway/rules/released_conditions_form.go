package rules

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/text/lists"
)

// conditionLists are the members of a configuration that hold conditions in the format of the plugin's first version.
// The form's ?edit=N counts through them in this order.
var conditionLists = [...]string{"match", "regex", "any"}

// ConditionsForm adds, replaces or removes one such condition, and activates the rule. It serves the form of release
// 916abab, which no page shows any more, and works under every cluster format.
func (g *Handlers) ConditionsForm(c *edge.Call, f *edge.Form) error {
	p, err := g.pluginTop(c, "conditions")
	if err != nil {
		return err
	}
	if !p.HasConditions() {
		return edge.NotFound()
	}
	var cmd domain.SetRule
	if p.Rule != nil {
		cmd = baseCommand(p.Rule)
	}
	cmd.Name, cmd.Active = p.Name, p.First().Digest
	edit, err := c.Query("edit")
	if err == nil {
		cmd.IfMatch, err = edge.FormVersion(f)
	}
	if err == nil {
		cmd.Config, err = withCondition(cmd.Config, edit, f)
	}
	if err == nil {
		err = g.sendChange(c, cmd)
	}
	if err != nil {
		return err
	}
	return web.RedirectWithFlash(c, p.Here, "activated")
}

// withCondition applies the form to a configuration. edit is the index of the condition that it replaces, if any.
func withCondition(config []byte, edit string, f *edge.Form) ([]byte, error) {
	var stored struct{ Match, Regex, Any []map[string]any }
	if len(config) > 0 && json.Unmarshal(config, &stored) != nil {
		return nil, domain.Errorf(domain.Conflict, "This config cannot be edited with the form. Edit it as JSON instead.")
	}
	all := [...][]map[string]any{stored.Match, stored.Regex, stored.Any}
	at, err := strconv.Atoi(edit)
	if err != nil {
		at = -1
	}
	var before map[string]any
	if flat := slices.Concat(all[:]...); at >= 0 && at < len(flat) {
		before = flat[at]
	}
	next := map[string]any(nil)
	home := ""
	if f.Get("discard") == "" {
		if next, home, err = formCondition(f, before); err != nil {
			return nil, err
		}
	}
	for i, name := range conditionLists {
		list := append([]map[string]any{}, all[i]...)
		place := len(all[i])
		if before != nil {
			if place = min(max(at, 0), len(list)); place == at && at < len(list) {
				list = slices.Delete(list, at, at+1)
			}
			at -= len(all[i])
		}
		if name == home {
			list = slices.Insert(list, place, next)
		}
		value, _ := json.Marshal(list) // decoded values, strings and numbers always encode
		if config, err = ruleconfig.Set(config, name, value); err != nil {
			return nil, err
		}
	}
	return config, nil
}

// formCondition returns the form's condition, and the list that it belongs in. The plugin's schema checks the values.
func formCondition(f *edge.Form, before map[string]any) (c map[string]any, list string, err error) {
	var faults domain.Fields
	c = map[string]any{
		"label":  strings.TrimSpace(f.Get("label")),
		"detail": strings.TrimSpace(f.Get("detail")),
		"kind":   f.Get("kind"),
		"action": f.Get("onHit"),
	}
	maps.DeleteFunc(c, func(_ string, value any) bool { return value == "" })
	for field, key := range map[string]string{
		"hours":    "younger_hours",
		"approved": "approved_below",
		"links":    "links",
	} {
		if text := strings.TrimSpace(f.Get(field)); text != "" {
			if c[key], err = strconv.Atoi(text); err != nil {
				faults.Add(field, "Enter a whole number, or leave the field empty.")
			}
		}
	}
	for field, parse := range map[string]func(string) *lists.List{"words": lists.Words, "domains": lists.Domains} {
		if l := parse(f.Get(field)); len(l.Refused) > 0 {
			faults.Add(field, "Nothing was saved: %s.", firstNotes(l))
		} else if len(l.Entries) > 0 {
			c[field], list = l.Entries, "match"
		} else if digest, long := before[field].(string); long { // the form did not show it
			c[field], list = digest, "match"
		}
	}
	patterns := slices.DeleteFunc(strings.Split(strings.ReplaceAll(f.Get("patterns"), "\r\n", "\n"), "\n"),
		func(line string) bool { return strings.TrimSpace(line) == "" })
	switch {
	case len(patterns) > 0 && list != "":
		faults.Add("patterns", "A condition can use words and domains, or patterns, but not both. Create two conditions.")
	case len(patterns) > 0:
		c["patterns"], list = patterns, "regex"
	case list != "":
	case c["kind"] == nil && c["younger_hours"] == nil && c["approved_below"] == nil && c["links"] == nil:
		faults.Add("words", "This condition would match all content. Fill in at least one field.")
	default:
		list = "any"
	}
	return c, list, faults.Err()
}
