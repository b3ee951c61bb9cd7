package rollout

import (
	"bytes"
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/abi"
	"ticketing/plugins/host"
)

// checkChange applies checkConditions to the configurations that a change brings into a rule set.
func (m *Controller) checkChange(ctx context.Context, space string, before, next *domain.RuleSet) error {
	for _, r := range next.Rules {
		was := ruleOf(before, r.Name)
		for _, c := range running(&r) {
			if err := m.checkConditions(ctx, space, &was, c); err != nil {
				return err
			}
		}
	}
	return nil
}

// ruleOf returns a set's rule, or one that has only the name.
func ruleOf(set *domain.RuleSet, name string) domain.Rule {
	if i := slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == name }); i >= 0 {
		return set.Rules[i]
	}
	return domain.Rule{Name: name}
}

// checkConditions refuses a new configuration for a rule if it takes too long to parse, or if it has a flaw that
// neither the rule nor its history has. Loading reports all other problems.
func (m *Controller) checkConditions(ctx context.Context, space string, rule *domain.Rule, c domain.Candidate) error {
	earlier := [][]byte{rule.Config, rule.PrevConf}
	for _, old := range running(rule) {
		earlier = append(earlier, old.Config)
	}
	if slices.ContainsFunc(earlier, func(old []byte) bool { return bytes.Equal(old, c.Config) }) {
		return nil
	}
	config := decodeConditions(rule.Name, c.Config)
	if err := config.CheckPatternCost(); err != nil {
		return conditions.AsInvalid(err)
	}
	if len(config.Rules)+len(config.Regex) == 0 || config.Validate() != nil {
		return nil
	}
	versions, err := m.registry.Versions(ctx)
	if err != nil || (rule.Name != domain.ConditionsRule && !hasRuleSets(versions, c.Digest)) {
		return err
	}
	env, err := m.environment(ctx, space, versions)
	if err == nil && config.UsesTopic() {
		env.Categories, err = m.categories(ctx, space)
	}
	if err != nil || config.NewFlaw(env, decodeAll(rule.Name, earlier)...) == nil {
		return err
	}
	revisions, err := m.control.Revisions(ctx, space, rule.Name)
	if err != nil {
		return err
	}
	for _, r := range revisions {
		earlier = append(earlier, r.Config)
	}
	return conditions.AsInvalid(config.NewFlaw(env, decodeAll(rule.Name, earlier)...))
}

// categories returns the categories that a space's rules can meet. Only the main forum has any.
func (m *Controller) categories(ctx context.Context, space string) (*domain.Categories, error) {
	if space != domain.FirstSpace {
		return &domain.Categories{}, nil
	}
	all, err := m.control.Categories(ctx)
	return &all, err
}

func hasRuleSets(versions []domain.PluginVersion, d domain.Digest) bool {
	return slices.ContainsFunc(versions, func(v domain.PluginVersion) bool {
		can, _ := abi.CapabilitiesOf(v.Manifest.Capabilities)
		return v.Digest == d && can.Has(abi.CanUseConditions)
	})
}

// decodeConditions returns an empty configuration for one that is malformed.
func decodeConditions(rule string, text []byte) *conditions.Config {
	decode := conditions.Decode
	if rule != domain.ConditionsRule {
		decode = host.DecodeRules
	}
	config, err := decode(text)
	if err != nil {
		return &conditions.Config{}
	}
	config.JudgeStaff = config.JudgeStaff || rule != domain.ConditionsRule // another plugin may not exempt staff
	return config
}

func decodeAll(rule string, texts [][]byte) (all []*conditions.Config) {
	for _, text := range slices.CompactFunc(slices.Clone(texts), bytes.Equal) {
		all = append(all, decodeConditions(rule, text))
	}
	return all
}

func (m *Controller) environment(ctx context.Context, space string,
	versions []domain.PluginVersion) (env conditions.Environment, err error) {
	lists, err := m.registry.NamedLists(ctx, space)
	env = conditions.EnvironmentOf(lists)
	for i := range versions {
		if name := versions[i].Name; name != domain.ConditionsRule && !slices.Contains(env.Plugins, name) {
			env.Plugins = append(env.Plugins, name)
		}
	}
	return env, err
}

// checkListEntries refuses a list that does not fit in memory. It also refuses a word that can never match, unless the
// list has it already.
func (m *Controller) checkListEntries(ctx context.Context, c *domain.SaveNamedList) error {
	if err := m.checkListFits(ctx, c); err != nil || c.Kind != domain.ListWords {
		return err
	}
	flawed := slices.DeleteFunc(domain.ListEntries(c.Text), func(e string) bool { return conditions.WordFlaw(e) == "" })
	if len(flawed) == 0 {
		return nil
	}
	text, err := m.storedText(ctx, c)
	if err != nil {
		return err
	}
	stored := slices.Sorted(slices.Values(domain.ListEntries(text)))
	for _, entry := range flawed {
		if _, found := slices.BinarySearch(stored, entry); !found {
			return domain.InvalidField("entries", "Nothing was saved: %s.", conditions.WordFlaw(entry))
		}
	}
	return nil
}

// storedText returns the current text of the list that a command replaces, or nil if the list is new.
func (m *Controller) storedText(ctx context.Context, c *domain.SaveNamedList) (text []byte, err error) {
	list, err := m.control.NamedList(ctx, c.Space, c.Name)
	if err == nil && list.Count > 0 {
		text, err = m.List(ctx, list.Digest)
	}
	if domain.KindOf(err) == domain.NotFound {
		return nil, nil
	}
	return text, err
}
