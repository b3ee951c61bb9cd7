package testserver

import (
	"fmt"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/domain"
)

// WordRule returns the JSON of a builder rule that acts on a word, and is named after it. Each of the further
// properties must end with a comma.
func WordRule(word, action string, more ...string) string {
	return `{"name":"` + word + `","action":"` + action + `","note":"for moderators only",` + strings.Join(more, "") +
		`"when":{"field":"text","op":"containsWord","value":["` + word + `"]}}`
}

// SetRules has the operator replace the builder rules of a space, or of the server if the space is empty.
func (s *Site) SetRules(space string, rules ...string) {
	change := client.ConditionsChange{Config: []byte(`{"rules":[` + strings.Join(rules, ",") + `]}`)}
	Must(s.In(space, s.Operator).SaveConditions(s.Ctx, "*", change))
}

// ConfigurePlugin runs the server's version of a plugin in a space, with the space's own configuration.
func (s *Site) ConfigurePlugin(space, name, config string) {
	change := client.RuleChange{Active: Must(s.Operator.Rule(s.Ctx, name)).Active, Config: []byte(config)}
	Must(s.In(space, s.Operator).SetRule(s.Ctx, name, "", change))
}

// BlockWords makes a space's blocklist reject one word, and hold another.
func (s *Site) BlockWords(space, rejected, held string) {
	const config = `{"match":[{"action":"reject","words":[%q]},{"action":"hold","words":[%q]}]}`
	s.ConfigurePlugin(space, "blocklist", fmt.Sprintf(config, rejected, held))
}

// PluginDigest returns the digest of a built-in plugin.
func (s *Site) PluginDigest(name string) string {
	all := Must(s.Operator.Plugins(s.Ctx))
	i := slices.IndexFunc(all, func(v domain.PluginVersion) bool { return v.Name == name })
	return all[i].Digest.String()
}

// WantSameReplay checks that running the rules again gives the recorded decision.
func (s *Site) WantSameReplay(decision domain.ID) {
	s.T.Helper()
	if replay := Must(s.Operator.Replay(s.Ctx, decision)); !replay.Same {
		s.T.Errorf("the decision does not replay: %+v", replay)
	}
}
