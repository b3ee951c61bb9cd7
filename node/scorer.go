package node

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/plugins/rules"
	"ticketing/plugins/scorer"
)

// newScorer returns the scorer for the Perspective API, which uses this node's copy of the rule set.
func newScorer(n *Node) *scorer.Scorer {
	return scorer.New(scorer.Source{
		Rule:     n.scoring,
		Manifest: n.manifest,
		Consult:  n.host.Consult,
		Log:      n.log,
		Now:      n.opts.Now,
	})
}

// manifest returns the manifest of an uploaded version. It works without a quorum, because a manifest never changes.
func (n *Node) manifest(d domain.Digest) (domain.Manifest, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	ctx, _ = domain.AllowStale(ctx)
	versions, err := n.control.Versions(ctx)
	if err != nil {
		return domain.Manifest{}, err
	}
	i := slices.IndexFunc(versions, func(v domain.PluginVersion) bool { return v.Digest == d })
	if i < 0 {
		return domain.Manifest{}, domain.Errorf(domain.Unavailable, "The scoring rule is not installed yet.")
	}
	return versions[i].Manifest, nil
}

// scoring returns the scoring rule from this node's copy of the rule set. If the rule has no active version, it returns
// the built-in one, so that API clients get scores even if the rule does not moderate local content.
func (n *Node) scoring() (domain.Rule, error) {
	set, err := n.control.Known()
	if err != nil {
		return domain.Rule{}, err
	}
	i := slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == rollout.ScoringRule && !r.Active.IsZero() })
	switch {
	case i < 0 && n.cfg.RulesSigned: // the built-in version needs a signature too
		return domain.Rule{}, domain.Errorf(domain.Unavailable, "Rule %s has no active version, because this server "+
			"accepts only signed versions.", rollout.ScoringRule)
	case i < 0:
		return shipped(rollout.ScoringRule), nil
	case !set.Rules[i].SuspendedUntil.IsZero():
		return domain.Rule{}, domain.Errorf(domain.Unavailable, "Rule %s is suspended on this server.", rollout.ScoringRule)
	}
	return set.Rules[i], nil
}

// shipped returns a built-in rule with its defaults.
func shipped(name string) domain.Rule {
	all := rules.Builtin()
	b := all[slices.IndexFunc(all, func(b rules.Rule) bool { return b.Name == name })]
	return domain.Rule{Name: name, Active: b.Digest, Trusted: true, Config: b.Config, Limits: b.Limits}
}
