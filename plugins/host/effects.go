package host

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/abi"
)

// requestedEffects are the effects for which a guest has asked with the import label.
type requestedEffects struct {
	notify bool
	labels []domain.LabelRequest
}

// requestEffect reports whether a label asks for an effect, and records it if so. A malformed request aborts the call,
// because the guest would not notice that it was ignored.
func (c *call) requestEffect(label string) bool {
	switch {
	case label == abi.NotifyLabel:
		c.effects.notify = true
		return true
	case !strings.HasPrefix(label, abi.AuthorLabelPrefix):
		return false
	case len(c.effects.labels) == domain.MaxAuthorLabels:
		c.abort("bad output: too many labels")
	}

	request, ok := abi.ParseAuthorLabel(label)
	if !ok {
		c.abort(failedAuthorLabel)
	}
	c.effects.labels = append(c.effects.labels, request)
	return true
}

// addEffects completes the outcome of a successful call with the effects of its labels and of its matching rules.
func (c *call) addEffects(o *domain.RuleOutcome) {
	if o.Abstain || (!c.effects.notify && c.effects.labels == nil && o.Matches == nil) {
		return
	}

	effects := domain.RuleEffects{Labels: c.effects.labels}
	if c.effects.notify && o.Detail != "" {
		effects.Messages = []domain.AuthorMessage{{Text: o.Detail}}
	}
	if set := c.loaded.config.rules; set != nil && set.hasEffects {
		c.addRuleSetEffects(o, &effects)
	}
	if effects.Labels != nil || effects.Messages != nil {
		o.Effects = new(effects)
	}
}

// addRuleSetEffects adds the effects of the rules that the guest reports as matches.
//
// To the guest, a rule that tells the author or pre-moderates is an allow rule, which it never exempts. The host
// therefore applies the exemptions from these rules.
func (c *call) addRuleSetEffects(o *domain.RuleOutcome, effects *domain.RuleEffects) {
	set := c.loaded.config.rules
	var matched []int
	for _, m := range o.Matches {
		if i := slices.IndexFunc(set.source, func(r conditions.Rule) bool { return r.Name == m.Name }); i >= 0 {
			matched = append(matched, i)
		}
	}

	premoderated := false
	for _, i := range matched {
		r := &set.source[i]
		guestExempts := r.Action != conditions.Notify && r.Action != conditions.Premoderate
		exempt := !guestExempts && slices.ContainsFunc(matched, func(k int) bool { return set.source[k].Exempts(r) })
		if exempt || (r.SetsHoldMode() && c.view.item.ByStaffInWidget()) {
			o.Matches = slices.DeleteFunc(o.Matches, func(m domain.RuleMatch) bool { return m.Name == r.Name })
			continue
		}

		premoderated = premoderated || r.Action == conditions.Premoderate
		if r.LabelAuthor != nil && len(effects.Labels) < domain.MaxAuthorLabels {
			request := *r.LabelAuthor
			request.Match = r.Name
			effects.Labels = append(effects.Labels, request)
		}
		if r.Action == conditions.Notify {
			text := r.MessageFor(c.view.item.Kind, c.matchedEntry(&set.guest[i].When))
			effects.Messages = append(effects.Messages, domain.AuthorMessage{Match: r.Name, Text: text})
		}
	}

	if i := slices.Index(o.Labels, conditions.PremoderationLabel); i >= 0 && !premoderated {
		o.Labels = slices.Delete(o.Labels, i, i+1) // a rule set's labels all have the full score
	}
}

// matchedEntry returns the first listed entry that a search below n has found in this call, or "".
func (c *call) matchedEntry(n *guestNode) string {
	if n.Search != nil && c.searcher.results != nil {
		return c.searcher.results[*n.Search].entry
	}
	for _, children := range [][]guestNode{n.All, n.Any} {
		for i := range children {
			if entry := c.matchedEntry(&children[i]); entry != "" {
				return entry
			}
		}
	}
	return ""
}
