package moderation

import (
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/runtime/shard"
)

// configKey returns the key of a rule configuration. It is in slot 0, because every shard stores the configurations
// that its own decisions refer to.
func configKey(d domain.Digest) shard.Key { return shard.KeyAt(tableConfig, 0, d[:]) }

// storeConfigs stores each configuration of a rule set once, and permanently. Decisions refer to configurations by
// digest, and are replayed long after the control service has dropped the generation.
func storeConfigs(tx *shard.Tx, set *domain.RuleSet) {
	eachConfig(set, func(config []byte) bool {
		if k := configKey(domain.DigestOf(config)); !tx.Has(k) {
			tx.Put(k, config)
		}
		return true
	})
}

// eachConfig calls fn with the active, previous, canary and shadow configurations of each rule, until fn returns false.
func eachConfig(set *domain.RuleSet, fn func(config []byte) bool) {
	for i := range set.Rules {
		r := &set.Rules[i]
		configs := [][]byte{r.Config, r.PrevConf}
		for _, c := range []*domain.Candidate{r.Canary, r.Shadow} {
			if c != nil {
				configs = append(configs, c.Config)
			}
		}
		for _, c := range configs {
			if !fn(c) {
				return
			}
		}
	}
}

type whichConfig struct {
	Digest domain.Digest `cbor:"1,keyasint"`
}

// config finds a configuration by its digest. It also searches the current rule set, which may be from before
// configurations were stored separately.
func (s *service) config(v *shard.View, q *whichConfig) (config []byte, err error) {
	if v.Get(configKey(q.Digest), &config) {
		return config, nil
	}

	var set domain.RuleSet
	v.Get(ruleSetKey(), &set)
	found := false
	eachConfig(&set, func(c []byte) bool {
		if domain.DigestOf(c) == q.Digest {
			config = c
			found = true
		}
		return !found
	})
	if !found {
		return nil, domain.Errorf(domain.NotFound, "The rule configuration used for this decision is no longer stored.")
	}
	return config, nil
}

// builderRules returns the rules behind an outcome of the conditions plugin by name, and otherwise nil. It decodes the
// whole configuration, which is too slow to do for every item.
func builderRules(v *shard.View, o *domain.RuleOutcome) map[string]*conditions.Rule {
	var stored []byte
	if conditions.PluginOf(o) != conditions.Plugin || !v.Get(configKey(o.Config), &stored) {
		return nil
	}

	config, err := conditions.Decode(stored)
	if err != nil {
		return nil
	}

	rules := map[string]*conditions.Rule{}
	for i := range config.Rules {
		rules[config.Rules[i].Name] = &config.Rules[i]
	}
	return rules
}
