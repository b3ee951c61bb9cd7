package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/runtime/shard"
)

// A greeting is the message of a builder rule that requires an approved count of 0. That count does not include held
// content, even after a moderator has approved it, so such a rule can match several items of one author.

// repeatsGreeting reports whether a message of the decision d is a greeting that the author has received for another
// item, which is still published.
func repeatsGreeting(tx *shard.Tx, d *domain.Decision, m domain.SentMessage) bool {
	if m.Match == "" || !sentForOtherItem(tx, d, m) {
		return false
	}

	i := slices.IndexFunc(d.Rules, func(o domain.RuleOutcome) bool { return o.Rule == m.Rule })
	r := builderRules(&tx.View, &d.Rules[i])[m.Match]
	return r != nil && requiresNoApprovals(&r.When)
}

// sentForOtherItem reports whether the rule of a message has sent one about another published item in d's space.
func sentForOtherItem(tx *shard.Tx, d *domain.Decision, m domain.SentMessage) (found bool) {
	tx.Scan(shard.KeyOf(tableDecision, d.Author), func(_ shard.Key, decode func(any)) bool {
		var other domain.Decision
		decode(&other)
		found = other.Subject != d.Subject && other.Space == d.Space && alreadySent([]domain.Decision{other}, m) &&
			lastDecision(&tx.View, other.Author, other.Subject, other.Rev).Status == domain.Approved
		return !found
	})
	return found
}

// requiresNoApprovals reports whether a condition can be true only for an author whose approved count is 0.
func requiresNoApprovals(n *conditions.Node) bool {
	if n.Field != conditions.FieldApproved {
		return slices.ContainsFunc(n.All, func(part conditions.Node) bool { return requiresNoApprovals(&part) })
	}

	limit, _ := n.Number()
	switch n.Op {
	case conditions.OpLess:
		return limit <= 1
	case conditions.OpAtMost, conditions.OpEq:
		return limit < 1
	}
	return false
}
