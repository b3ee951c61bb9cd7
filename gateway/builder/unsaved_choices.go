package builder

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// An unsavedChoice is a space's rules as saving the Rules page's form would store them.
type unsavedChoice struct {
	owner string
	name  string // of the choices that differ
	rules *web.BuilderRules
}

// unsavedChoices applies the form's blocked words and hold choice. On a server for one blog, different spaces own them.
func (g *Handlers) unsavedChoices(c *edge.Call, s *site) (all []unsavedChoice, _ error) {
	f := c.Sent
	if f == nil {
		return nil, nil
	}
	added, removed, err := wordChanges(f.Get("before"), f.Get("words"))
	if err != nil {
		return nil, err
	}
	mode := domain.HoldMode(f.Get("hold"))

	for _, owner := range slices.Compact([]string{s.wordsOwner(), s.slug}) {
		wordsChanged := owner == s.wordsOwner() && len(added)+len(removed) > 0
		holdChanged := owner == s.slug && mode != "" && string(mode) != f.Get("holdBefore")
		if !wordsChanged && !holdChanged {
			continue
		}
		if !c.MayOpen(Path, owner) {
			return nil, domain.Errorf(domain.Forbidden, "")
		}

		rules, err := g.BuilderRules(c.Context(), owner)
		if err == nil && wordsChanged {
			err = (&ruleSet{rules}).applyWords(added, removed)
		}
		if err == nil && holdChanged {
			err = web.CheckHoldMode(mode)
		}
		if err != nil {
			return nil, err
		}

		if holdChanged {
			rules.SetHoldMode(owner, mode)
		}
		all = append(all, unsavedChoice{owner: owner, name: choicesName(wordsChanged, holdChanged), rules: rules})
	}
	return all, nil
}

func choicesName(words, hold bool) string {
	switch {
	case words && hold:
		return "Blocked words and Hold for approval"
	case words:
		return "Blocked words"
	}
	return "Hold for approval"
}

// unsavedConfigs returns the configurations of the unsaved choices, by the space that owns them.
func (g *Handlers) unsavedConfigs(c *edge.Call, s *site) (map[string][]byte, error) {
	choices, err := g.unsavedChoices(c, s)
	if err != nil {
		return nil, err
	}

	configs := map[string][]byte{}
	for _, choice := range choices {
		if configs[choice.owner], err = choice.rules.Marshal(); err != nil {
			return nil, domain.Wrap("builder.unsavedConfigs", err)
		}
	}
	return configs, nil
}

// backtestChoices is [web.Web.BacktestBeforeSaving] for the blocked words and the hold choice.
func (g *Handlers) backtestChoices(c *edge.Call, s *site) error {
	choices, err := g.unsavedChoices(c, s)
	if err != nil {
		return err
	}
	if web.OnlyBacktests(c) && !c.Resumed() && len(choices) != 1 {
		return domain.InvalidField("words", "Change either the words or the choice of what to hold. "+
			"The backtest then shows what that would do.")
	}

	var changes []web.RuleChange
	for _, choice := range choices {
		changes = append(changes, g.BuilderChange(c, choice.owner, choice.name, choice.rules))
	}
	return g.BacktestBeforeSaving(c, changes...)
}
