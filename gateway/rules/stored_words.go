package rules

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/text/lists"
)

// storedEntries returns the entries to store when a list of either kind changes. See [lists.StoredWords].
func storedEntries(kind string, entries, before []string) []string {
	if kind == domain.ListDomains {
		return entries
	}
	return lists.StoredWords(entries, before)
}

// currentEntries returns the entries of a named list, or nil if there is no such list.
func (g *Handlers) currentEntries(c *edge.Call, name string) ([]string, error) {
	l, err := g.Services.RuleEditor.NamedList(c.Context(), c.Slug(), name)
	if domain.KindOf(err) == domain.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, domain.Wrap("gateway.currentEntries", err)
	}

	_, entries, err := g.listEntries(c, &l, "")
	return entries, err
}

// markNewWords applies [ruleconfig.WithStoredWords] to all configs of a command. current is nil for a new rule.
func (g *Handlers) markNewWords(c *edge.Call, cmd *domain.SetRule, current *domain.Rule) error {
	for _, config := range configsOf(cmd) {
		if !ruleconfig.HasUnmarkedWords(*config) {
			continue
		}

		before, err := g.wordsOf(c, current)
		if err != nil {
			return err
		}
		*config = ruleconfig.WithStoredWords(*config, before)
	}
	return nil
}

// wordsOf returns the words of a rule's active, shadow and canary configs, including those of its long lists.
func (g *Handlers) wordsOf(c *edge.Call, r *domain.Rule) (all []string, _ error) {
	if r == nil {
		return nil, nil
	}

	configs := configsOf(&domain.SetRule{Config: r.Config, Shadow: r.Shadow, Canary: r.Canary})
	if r.Active.IsZero() { // turning the rule on again uses this one
		configs = append(configs, &r.PrevConf)
	}
	for _, config := range configs {
		all = append(all, ruleconfig.InlineWords(*config)...)
		for _, l := range ruleconfig.Lists(*config) {
			if l.Stored == "" || l.Kind != ruleconfig.Words {
				continue
			}

			entries, err := g.entriesOf(c, &l)
			if err != nil {
				return nil, err
			}
			all = append(all, entries...)
		}
	}
	return all, nil
}

// configsOf returns the configs of a command. Before changing a candidate's, call normalizeDomains, which copies it.
func configsOf(cmd *domain.SetRule) []*[]byte {
	configs := []*[]byte{&cmd.Config}
	for _, of := range []*domain.Candidate{cmd.Shadow, cmd.Canary} {
		if of != nil {
			configs = append(configs, &of.Config)
		}
	}
	return configs
}
