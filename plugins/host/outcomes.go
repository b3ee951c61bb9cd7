package host

import (
	"path"
	"slices"

	"github.com/tetratelabs/wazero/api"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/abi"
	"ticketing/plugins/meter"
)

// readsOutcomes reports whether a rule can read other rules' outcomes with its configuration. r may be nil.
func (r *versionRunner) readsOutcomes() bool {
	if r == nil {
		return false
	}
	if rules := r.loaded.config.rules; rules != nil && rules.readsOutcomes {
		return true
	}
	return slices.ContainsFunc(r.loaded.version.module.Imports, func(i meter.Import) bool {
		return i.Module == abi.Module && i.Name == abi.ImportOutcome
	})
}

// runReadersLast moves the rules that read outcomes behind the others. Learned models are the first of those, so that
// other rules can test their scores.
func (j *judge) runReadersLast() {
	rank := func(r judgeRule) int {
		switch {
		case path.Base(r.rule.Name) == domain.LearnedRule:
			return 1
		case r.active.readsOutcomes(), r.canary.readsOutcomes(), r.fallback.readsOutcomes(), r.shadow.readsOutcomes():
			return 2
		}
		return 0
	}
	byRank := func(a, b judgeRule) int { return rank(a) - rank(b) }
	j.reordered = !slices.IsSortedFunc(j.rules, byRank)
	slices.SortStableFunc(j.rules, byRank)
}

// restoreOrder sorts the outcomes back into the order of the rule set, which breaks ties between them.
func (j *judge) restoreOrder(out *domain.Judgement) {
	position := func(i int) int {
		name := out.Outcomes[i].Rule
		for n := range j.rules {
			if j.rules[n].rule.Name == name {
				return j.rules[n].position
			}
		}
		return 0
	}
	for next := 1; next < len(out.Outcomes); next++ {
		for i := next; i > 0 && position(i) < position(i-1); i-- {
			out.Outcomes[i], out.Outcomes[i-1] = out.Outcomes[i-1], out.Outcomes[i]
			if out.Reads != nil {
				out.Reads[i], out.Reads[i-1] = out.Reads[i-1], out.Reads[i]
			}
		}
	}
}

// eachOutcome visits the outcomes that were supplied with the item, and then those of the rules that have already run
// on it. Failures and abstentions are included, but shadows are not.
func (v *itemView) eachOutcome(visit func(*domain.RuleOutcome)) {
	for _, list := range [...][]domain.RuleOutcome{v.supplied, v.earlier} {
		for i := range list {
			visit(&list[i])
		}
	}
}

// score returns the highest score that a plugin gave to a label, or -1. An empty plugin means all plugins, and an empty
// label means the item. Failures and abstentions are ignored. The external model counts only if plugin is
// domain.ModelRule.
func (v *itemView) score(plugin, label string) int64 {
	if plugin == domain.ModelRule {
		return modelScore(v.item.ModelAnswer(), label)
	}

	best := int64(abi.NoEntry)
	v.eachOutcome(func(o *domain.RuleOutcome) {
		if !conditions.Answered(o) || (plugin != "" && conditions.PluginOf(o) != plugin) {
			return
		}
		if label == "" {
			best = max(best, int64(o.Score))
		}
		for n := range o.Labels {
			if o.Labels[n] == label {
				best = max(best, int64(conditions.LabelScore(o, n)))
			}
		}
	})
	return best
}

// modelScore is score for an external model's answer. It returns -1 if there is no answer or the verdict is unknown.
// The verdict domain.ModelViolation also counts as a label with the full score. A label that the model did not give has
// the score 0.
func modelScore(a *domain.ModelAnswer, label string) int64 {
	switch {
	case a == nil || a.Verdict == domain.ModelUnknown:
		return int64(abi.NoEntry)
	case label == "":
		return int64(a.Score)
	case label == domain.ModelViolation && a.Verdict == domain.ModelViolation:
		return domain.FullScore
	}
	if i := slices.IndexFunc(a.Labels, func(l domain.Scored) bool { return l.Name == label }); i >= 0 {
		return int64(a.Labels[i].Score)
	}
	return 0
}

// hasModelVerdict reports whether an external model's verdict is one of the given ones. It returns isUnknown if the
// item has no answer from a model.
func (v *itemView) hasModelVerdict(verdicts []string) truth {
	if a := v.item.ModelAnswer(); a != nil {
		return truthOf(slices.Contains(verdicts, a.Verdict))
	}
	return isUnknown
}

// findLabel returns 1 plus the index of the first of labels that another plugin gave with high confidence (see
// domain.RuleOutcome.Sure). Without one it returns 0, or -1 if a rule other than the external model failed and so might
// have added it.
func (v *itemView) findLabel(labels []string) (result int64) {
	first := len(labels)
	v.eachOutcome(func(o *domain.RuleOutcome) {
		if o.Failure != "" && o.Rule != domain.ModelRule {
			result = int64(abi.NoEntry)
		}
		if !conditions.Answered(o) {
			return
		}
		for _, label := range o.Sure() {
			if i := slices.Index(labels[:first], label); i >= 0 {
				first = i
			}
		}
	})
	if first < len(labels) {
		return int64(first) + 1
	}
	return result
}

// importOutcome implements outcome(plugin, pluginLen, label, labelLen). It returns another rule's score, and records it
// for replay.
func importOutcome(c *call, memory api.Memory, stack []uint64) {
	if c.view == nil {
		stack[0] = errorResult(abi.Denied)
		return
	}
	plugin := c.guestBytes(memory, stack[0], stack[1])
	label := c.guestBytes(memory, stack[2], stack[3])
	if len(plugin) > abi.MaxLabel || len(label) > abi.MaxLabel {
		stack[0] = errorResult(abi.TooBig)
		return
	}
	c.charge(costState)
	score := c.recordedInput(func() int64 { return c.view.score(string(plugin), string(label)) })
	stack[0] = api.EncodeI32(int32(score))
}
