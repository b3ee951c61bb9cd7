package control

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/runtime/shard"
)

// A configuration pins the version of each named list that it uses. A decision records the digest of the
// configuration, so it is replayed with exactly the entries that it was made with.

// maxMovedConfigs limits the bytes of space rules that one change of a server-wide list rewrites in one Raft entry.
const maxMovedConfigs = 16 << 20

// checkPins verifies that a change pins the current versions of lists that the space may use, and retains them.
func checkPins(tx *shard.Tx, space string, c *domain.SetRule) error {
	if c.Rollback {
		return nil
	}

	configs := configsOf(c.Config, c.Shadow, c.Canary)
	if c.Active.IsZero() {
		configs = configs[1:]
	}
	for _, config := range configs {
		for name, pin := range managedPins(c.Name, config) {
			l, ok := findList(&tx.View, scopedName{space, name})
			if !ok || l.Digest.String() != pin.Digest {
				return domain.Errorf(domain.Conflict, "A list was changed by another request. Try again.")
			}
			retainList(tx, l.Digest)
		}
	}
	return nil
}

// managedPins returns the pins that the server keeps up to date: those of the conditions rule, and those of another
// rule whose sets name a list.
func managedPins(rule string, config []byte) map[string]ruleconfig.Pin {
	if rule != domain.ConditionsRule && len(ruleconfig.SetRefs(config)) == 0 {
		return nil
	}
	return ruleconfig.Pins(config)
}

// retainList keeps the text of a list forever, as the moderation service keeps the configurations that pin it.
func retainList(tx *shard.Tx, d domain.Digest) {
	var l storedList
	if tx.Get(listKey(d), &l) && !l.Pinned {
		l.Pinned = true
		tx.Put(listKey(d), &l)
	}
}

var listDigest = regexp.MustCompile(`sha256:[0-9a-f]{64}`)

// retainListsOf retains every stored list that one of the configurations refers to.
func retainListsOf(tx *shard.Tx, configs [][]byte) {
	for _, config := range configs {
		for _, text := range listDigest.FindAll(config, -1) {
			var d domain.Digest
			if d.UnmarshalText(text) == nil {
				retainList(tx, d)
			}
		}
	}
}

// repinned returns a rule with another version of a list, and reports whether the rule uses the list.
// The previous configuration moves too, so that a rollback of the rule does not bring back an old version of the list.
func repinned(r domain.Rule, list string, d domain.Digest) (_ domain.Rule, uses bool) {
	repin := func(config []byte) []byte {
		pins := managedPins(r.Name, config)
		if pin, ok := pins[list]; !ok || pin.Digest == d.String() {
			return config
		}
		pins[list] = ruleconfig.Pin{Digest: d.String()}
		uses = true
		return ruleconfig.WithPins(config, pins)
	}
	r.Config = repin(r.Config)
	r.PrevConf = repin(r.PrevConf)
	for _, c := range []**domain.Candidate{&r.Shadow, &r.Canary} {
		if *c != nil {
			next := **c
			next.Config = repin(next.Config)
			*c = &next
		}
	}
	return r, uses
}

// WithListVersion returns the generation in which a set uses another version of a named list, or the set itself if it
// does not use the list. Each rule that uses it takes one generation.
func WithListVersion(set domain.RuleSet, list string, d domain.Digest, at time.Time) domain.RuleSet {
	for _, r := range set.Rules {
		if r, uses := repinned(r, list, d); uses {
			set = withRule(set, r, at)
		}
	}
	return set
}

// eachListScope calls fn with the rule set of a space, or for the first space with every rule set in which a name
// means the server-wide list.
func eachListScope(v *shard.View, list scopedName, fn func(space string, set *domain.RuleSet)) {
	spaces := []string{list.Space}
	if list.Space == domain.FirstSpace {
		prefix := at(tableSpaceRules)
		v.Scan(prefix, func(k shard.Key, _ func(any)) bool {
			spaces = append(spaces, string(k[len(prefix):]))
			return true
		})
	}
	for _, space := range spaces {
		if space == list.Space || !v.Has(scopedName{space, list.Name}.key(tableNamedList)) {
			set := rulesIn(v, space)
			fn(space, &set)
		}
	}
}

// listUses returns the rules that refer to a list: named rules of the conditions plugin, and other plugins.
func listUses(v *shard.View, list scopedName) (uses []domain.ListUse) {
	eachListScope(v, list, func(space string, set *domain.RuleSet) {
		for _, r := range set.Rules {
			uses = append(uses, usesInRule(space, &r, list.Name)...)
		}
	})
	return uses
}

// UsesList reports whether a rule keeps a named list from being deleted. A rule that is off does so too.
func UsesList(r *domain.Rule, list string) bool { return len(usesInRule("", r, list)) > 0 }

func usesInRule(space string, r *domain.Rule, list string) (uses []domain.ListUse) {
	for i, config := range configsOf(r.Config, r.Shadow, r.Canary) {
		if _, ok := managedPins(r.Name, config)[list]; !ok {
			continue
		}

		refs := ruleconfig.SetRefs(config)
		if r.Name == domain.ConditionsRule {
			refs = ruleconfig.ListRefs(config)
		}
		for _, ref := range refs {
			name := cmp.Or(ref.Rule, r.Name)
			listed := slices.ContainsFunc(uses, func(u domain.ListUse) bool { return u.Rule == name })
			if ref.List == list && !listed {
				uses = append(uses, domain.ListUse{Space: space, Rule: name, Shadow: i > 0})
			}
		}
	}
	return uses
}

// moveRules commits a new generation for every rule that uses a list. It returns the server-wide set if it changed.
func (s *service) moveRules(tx *shard.Tx, l *domain.NamedList, c *saveNamedList) (server domain.RuleSet, err error) {
	why := fmt.Sprintf("list %s changed to version %d", l.Name, l.Version)
	moved := 0
	eachListScope(&tx.View, scopedName{l.Space, l.Name}, func(space string, before *domain.RuleSet) {
		set := *before
		for _, r := range before.Rules {
			r, uses := repinned(r, l.Name, l.Digest)
			if !uses || err != nil {
				continue
			}

			retainList(tx, l.Digest)
			moved += totalSize(configsOf(r.Config, r.Shadow)) + len(r.PrevConf)
			switch {
			case space == domain.FirstSpace && c.Prepared != before.Generation:
				err = errRuleSetChanged
			case space == domain.FirstSpace:
				set, err = s.commit(tx, set, r, changeCause{by: c.By.ID, why: why, generation: set.Generation + 1})
				server = set
			case c.Size > domain.MaxSpaceLists:
				err = domain.InvalidField("entries", "The space %s uses this list, so it must be at most %d bytes.",
					space, domain.MaxSpaceLists)
			case moved > maxMovedConfigs:
				err = domain.InvalidField("entries", "The rules that use this list must total at most %d bytes.",
					maxMovedConfigs)
			default:
				set = withRule(set, r, tx.At())
				set.By = c.By.ID
				err = s.commitSpaceRules(tx, scopedName{space, r.Name}, &set, why)
			}
		}
	})
	return server, err
}
