package rollout

import (
	"context"
	"slices"
	"strings"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/text/nearest"
)

// pinLists returns a rule's configuration with the current versions of the named lists that it refers to.
func (m *Controller) pinLists(ctx context.Context, space, rule string, config []byte) ([]byte, error) {
	refs := ruleconfig.SetRefs(config)
	if rule == domain.ConditionsRule {
		refs = ruleconfig.ListRefs(config)
	}

	switch {
	case len(refs) > 0:
	case rule == domain.ConditionsRule, hasUnusedPins(rule, config):
		return ruleconfig.WithPins(config, nil), nil
	default:
		return config, nil
	}

	lists, err := m.registry.NamedLists(ctx, space)
	if err != nil {
		return nil, err
	}
	pins := map[string]ruleconfig.Pin{}
	for _, ref := range refs {
		i := slices.IndexFunc(lists, func(l domain.NamedList) bool { return l.Name == ref.List })
		switch {
		case i < 0:
			return nil, unknownList(ref, lists)
		case lists[i].Kind != ref.Kind && ref.Kind == domain.ListDomains:
			return nil, domain.InvalidField(ref.Path, "The list %s contains words, but this condition needs domains.",
				ref.List)
		case lists[i].Kind != ref.Kind:
			return nil, domain.InvalidField(ref.Path, "The list %s contains domains, but this condition needs words.",
				ref.List)
		}
		pins[ref.List] = ruleconfig.Pin{Digest: lists[i].Digest.String()}
	}
	return ruleconfig.WithPins(config, pins), nil
}

// hasUnusedPins reports whether the configuration of a plugin whose sets name no list still has pins from when they
// did. A plugin with a rule set of its own has pins that its operator wrote.
func hasUnusedPins(rule string, config []byte) bool {
	for _, pin := range ruleconfig.Pins(config) {
		if strings.HasPrefix(pin.Digest, "sha256:") {
			return len(decodeConditions(rule, config).Rules) == 0
		}
	}
	return false
}

func unknownList(ref ruleconfig.ListRef, lists []domain.NamedList) error {
	var names []string
	for i := range lists {
		if lists[i].Kind == ref.Kind {
			names = append(names, lists[i].Name)
		}
	}
	if name := nearest.Name(ref.List, names); name != "" {
		return domain.InvalidField(ref.Path, "There is no list named “%.64s”. Did you mean “%s”?", ref.List, name)
	}
	return domain.InvalidField(ref.Path, "There is no list named “%.64s”. Create the list first.", ref.List)
}

// pinChange pins the lists of every configuration that a change puts into effect.
func (m *Controller) pinChange(ctx context.Context, space string, c *domain.SetRule) (err error) {
	if !c.Active.IsZero() {
		c.Config, err = m.pinLists(ctx, space, c.Name, c.Config)
	}
	for _, candidate := range []**domain.Candidate{&c.Shadow, &c.Canary} {
		if *candidate != nil && err == nil {
			next := **candidate // the caller's candidate stays as it is
			next.Config, err = m.pinLists(ctx, space, c.Name, next.Config)
			*candidate = &next
		}
	}
	return err
}

// NamedLists implements domain.RuleEditor.
func (e Editor) NamedLists(ctx context.Context, space string) ([]domain.NamedList, error) {
	return e.spaces.rules.control.NamedLists(ctx, space)
}

// NamedList implements domain.RuleEditor.
func (e Editor) NamedList(ctx context.Context, space, name string) (domain.NamedList, error) {
	return e.spaces.rules.control.NamedList(ctx, space, name)
}

// DeleteNamedList implements domain.RuleEditor.
func (e Editor) DeleteNamedList(ctx context.Context, c domain.DeleteNamedList) error {
	return e.spaces.rules.control.DeleteNamedList(ctx, c)
}

// SaveNamedList implements domain.RuleEditor.
func (e Editor) SaveNamedList(ctx context.Context, c domain.SaveNamedList) (domain.NamedList, error) {
	const op = "rollout.SaveNamedList"
	m := e.spaces.rules
	if err := c.Validate(); err != nil {
		return domain.NamedList{}, domain.Wrap(op, err)
	}
	if err := m.checkListEntries(ctx, &c); err != nil {
		return domain.NamedList{}, domain.Wrap(op, err)
	}

	m.listMu.Lock()
	defer m.listMu.Unlock()
	digest, err := m.control.StageList(ctx, &c)
	if err != nil {
		return domain.NamedList{}, domain.Wrap(op, err)
	}
	if err := e.trySpaces(ctx, &c, digest); err != nil {
		return domain.NamedList{}, domain.Wrap(op, err)
	}
	var saved control.SavedList
	_, err = m.commitChange(ctx, func() (set domain.RuleSet, raced bool, err error) {
		if set, err = m.RuleSet(ctx); err == nil && c.Space == domain.FirstSpace {
			err = m.prepareChanged(ctx, set, control.WithListVersion(set, c.Name, digest, m.now()))
		}
		if err != nil {
			return set, false, err
		}
		saved, err = m.control.SaveNamedList(ctx, c, set.Generation)
		return saved.Rules, domain.KindOf(err) == domain.Conflict, err
	})
	if err == nil && e.spaces.Any() {
		e.spaces.spreadNow(ctx)
	}
	return saved.List, domain.Wrap(op, err)
}

// startsChanged applies [spaceRules.starts] to each rule that has changed since the set before.
func (s spaceRules) startsChanged(ctx context.Context, before, next *domain.RuleSet) error {
	for _, r := range next.Rules {
		if r.Changed <= before.Generation {
			continue
		}
		if err := s.starts(ctx, before, next, r.Name); err != nil {
			return err
		}
	}
	return nil
}

// trySpaces loads the rule of every space that uses a list with the list's new version, and runs its tests. A rule that
// no longer loads would hold all content of its space.
func (e Editor) trySpaces(ctx context.Context, c *domain.SaveNamedList, d domain.Digest) error {
	m := e.spaces.rules
	l, err := m.control.NamedList(ctx, c.Space, c.Name)
	if err != nil && domain.KindOf(err) != domain.NotFound {
		return err
	}
	for _, use := range slices.CompactFunc(l.UsedBy, func(a, b domain.ListUse) bool { return a.Space == b.Space }) {
		if use.Space == domain.FirstSpace || l.Space != c.Space {
			continue
		}
		space := spaceRules{m, e.spaces, use.Space}
		set, err := space.RuleSet(ctx)
		if err == nil {
			next := control.WithListVersion(set, c.Name, d, m.now())
			err = space.startsChanged(ctx, &set, &next)
		}
		if domain.KindOf(err) == domain.Invalid {
			return domain.Errorf(domain.Invalid, "The space %s cannot use this version of the list. %s", use.Space,
				message(err))
		} else if err != nil {
			return err
		}
	}
	return nil
}
