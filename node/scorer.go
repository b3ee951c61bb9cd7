package node

import (
	"slices"

	"ticketing"
	"ticketing/plugins/rules"
	"ticketing/plugins/scorer"
)

// scoringRule is the rule by which texts of other programs are scored.
const scoringRule = "toxicity"

// newScorer returns what scores texts by the rule set that this node knows.
func newScorer(n *Node) *scorer.Scorer {
	return scorer.New(scorer.Source{Rule: n.scoring, Consult: n.host.Consult, Log: n.log, Now: n.opts.Now})
}

// scoring returns the rule that scores, as this node knows it. As long as no version of it judges what people post here, it is the one that
// came with the server: programs elsewhere may want scores all the same.
func (n *Node) scoring() (ticketing.Rule, error) {
	set, err := n.control.Known()
	if err != nil {
		return ticketing.Rule{}, err
	}
	i := slices.IndexFunc(set.Rules, func(r ticketing.Rule) bool { return r.Name == scoringRule && !r.Active.IsZero() })
	switch {
	case i < 0 && n.cfg.RulesSigned: // what came with the server needs a signature as well, which an active version has
		return ticketing.Rule{}, ticketing.Errorf(ticketing.Unavailable, "No version of the rule %s is active on this server, which takes only signed ones.", scoringRule)
	case i < 0:
		return shipped(scoringRule), nil
	case !set.Rules[i].SuspendedUntil.IsZero():
		return ticketing.Rule{}, ticketing.Errorf(ticketing.Unavailable, "The rule %s is suspended on this server.", scoringRule)
	}
	return set.Rules[i], nil
}

// shipped is a built-in rule as it comes.
func shipped(name string) ticketing.Rule {
	all := rules.Builtin()
	b := all[slices.IndexFunc(all, func(b rules.Rule) bool { return b.Name == name })]
	return ticketing.Rule{Name: name, Active: ticketing.DigestOf(b.Module), Trusted: true, Config: b.Config,
		Limits: b.Limits}
}
