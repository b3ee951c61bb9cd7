package rollout

import (
	"cmp"
	"context"
	"slices"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/ruleconfig"
	"ticketing/internal/text/nearest"
)

// pinLists returns a rule's configuration with the current versions of the named lists that it refers to.
func (m *Controller) pinLists(ctx context.Context, space, rule string, config []byte) ([]byte, error) {
	if rule != domain.ConditionsRule {
		return config, nil
	}
	refs := ruleconfig.ListRefs(config)
	if len(refs) == 0 {
		return ruleconfig.WithPins(config, nil), nil
	}
	if err := m.needsFormat6(); err != nil {
		return nil, err
	}
	lists, err := m.control.NamedLists(ctx, space)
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
	return domain.InvalidField(ref.Path, "There is no list named “%.64s”. Create it on the Lists page first.", ref.List)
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
	if m := e.spaces.rules; m.needsFormat6() == nil {
		return m.control.NamedLists(ctx, space)
	}
	return nil, nil
}

// NamedList implements domain.RuleEditor.
func (e Editor) NamedList(ctx context.Context, space, name string) (domain.NamedList, error) {
	if m := e.spaces.rules; m.needsFormat6() == nil {
		return m.control.NamedList(ctx, space, name)
	}
	return domain.NamedList{}, domain.Errorf(domain.NotFound, "List not found.")
}

// DeleteNamedList implements domain.RuleEditor.
func (e Editor) DeleteNamedList(ctx context.Context, c domain.DeleteNamedList) error {
	if err := e.spaces.rules.needsFormat6(); err != nil {
		return err
	}
	return e.spaces.rules.control.DeleteNamedList(ctx, c)
}

// SaveNamedList implements domain.RuleEditor.
func (e Editor) SaveNamedList(ctx context.Context, c domain.SaveNamedList) (domain.NamedList, error) {
	const op = "rollout.SaveNamedList"
	m := e.spaces.rules
	if err := cmp.Or(m.needsFormat6(), c.Validate()); err != nil {
		return domain.NamedList{}, domain.Wrap(op, err)
	}
	digest, err := m.control.StageList(ctx, &c)
	if err != nil {
		return domain.NamedList{}, domain.Wrap(op, err)
	}
	var saved control.SavedList
	_, err = m.commitChange(ctx, func() (set domain.RuleSet, raced bool, err error) {
		prepared, err := e.prepareList(ctx, &c, digest)
		if err != nil {
			return set, false, err
		}
		saved, err = m.control.SaveNamedList(ctx, c, prepared)
		return saved.Rules, domain.KindOf(err) == domain.Conflict, err
	})
	if err == nil && e.spaces.Any() {
		e.spaces.spreadNow(ctx)
	}
	return saved.List, domain.Wrap(op, err)
}

// prepareList loads the rules of the list's own scope with its new version, and returns their present generation.
func (e Editor) prepareList(ctx context.Context, c *domain.SaveNamedList, d domain.Digest) (uint64, error) {
	m := e.spaces.rules
	set, err := e.scope(c.Space).RuleSet(ctx)
	if err != nil {
		return 0, err
	}
	switch next := control.WithListVersion(set, c.Name, d, m.now()); {
	case c.Space == domain.FirstSpace:
		err = m.prepareChanged(ctx, set, next)
	case next.Generation != set.Generation:
		err = spaceRules{m, e.spaces, c.Space}.starts(ctx, &next, domain.ConditionsRule)
	}
	return set.Generation, err
}
