package backtest

import (
	"cmp"
	"slices"

	"ticketing/domain"
)

// A Comparison tallies how the decisions of two rule sets differ. It is not safe for concurrent use.
type Comparison struct {
	domain.Impact
	Excerpts bool // samples include the start of their text
}

// AddUnchanged counts a case that both rule sets treat alike.
func (p *Comparison) AddUnchanged(c *Case) {
	p.Evaluated++
	if c.Status == domain.Approved {
		p.Published++
	}
}

// A Change describes the rules that differ, by the names that they have in outcomes.
type Change interface {
	Changes(rule string) bool
	// ErrorOf returns what the proposed version has logged about its failure on the last case, or "".
	ErrorOf(rule string) string
}

// Add counts a case that the current rules decide as before, and the proposed rules as after. Only the failures of the
// changed rules are counted.
func (p *Comparison) Add(c *Case, before, after *domain.Decision, change Change) {
	p.AddUnchanged(c)
	p.compareFailures(c, before, after, change)
	p.compareStatus(c, before, after)
	p.compareEffects(c, before, after)
}

func (p *Comparison) compareFailures(c *Case, before, after *domain.Decision, change Change) {
	failed := func(o domain.RuleOutcome) bool { return o.Failure+o.FellBack != "" && change.Changes(o.Rule) }
	if slices.ContainsFunc(before.Rules, failed) {
		p.FailedBefore++
	}
	o := findOutcome(after, failed)
	if o == nil {
		return
	}

	logged := change.ErrorOf(o.Rule)
	if logged == "" && len(p.Failed.Samples) > 0 { // the log has a rate limit, and a sample needs its error
		p.Failed.Count++
		return
	}
	s := p.sample(c, &domain.RuleOutcome{Rule: o.Rule, Failure: cmp.Or(o.FellBack, o.Failure)})
	if p.Excerpts {
		s.Error = logged
	}
	addSample(&p.Failed, s)
}

func (p *Comparison) compareStatus(c *Case, before, after *domain.Decision) {
	if after.Status == before.Status {
		if after.Status == domain.Approved && after.Review && !before.Review {
			p.count(&p.Queued, c, findOutcome(after, func(o domain.RuleOutcome) bool { return o.Review && !o.Exempt }))
		}
		return
	}

	group := &p.Held
	cause := after.Deciding()
	opposite := domain.Approved
	switch after.Status {
	case domain.Rejected:
		group = &p.Rejected
	case domain.Approved:
		group = &p.Released
		cause = before.Deciding()
		opposite = domain.Rejected
	}

	p.count(group, c, cause)
	if c.Human && c.Status == opposite {
		group.Contradicted++
	}

	stricter := before.Status == domain.Approved || after.Status == domain.Rejected
	if stricter && c.Status == domain.Approved {
		p.Stopped++
	}
}

func (p *Comparison) compareEffects(c *Case, before, after *domain.Decision) {
	outcomeOf := func(rule string) *domain.RuleOutcome {
		return findOutcome(after, func(o domain.RuleOutcome) bool { return o.Rule == rule })
	}

	for _, m := range after.SentMessages() {
		sameRule := func(old domain.SentMessage) bool { return old.Rule == m.Rule && old.Match == m.Match }
		if !slices.ContainsFunc(before.SentMessages(), sameRule) {
			p.count(&p.Messaged, c, outcomeOf(m.Rule))
			break
		}
	}

	for _, l := range after.AddedLabels() {
		if !slices.ContainsFunc(before.AddedLabels(), func(old domain.AddedLabel) bool { return old.Name == l.Name }) {
			p.count(&p.Labeled, c, outcomeOf(l.Rule))
			break
		}
	}
}

// findOutcome returns the first outcome of a decision that matches, or nil.
func findOutcome(d *domain.Decision, match func(domain.RuleOutcome) bool) *domain.RuleOutcome {
	if i := slices.IndexFunc(d.Rules, match); i >= 0 {
		return &d.Rules[i]
	}
	return nil
}

// count adds a case to a group. cause is nil if every rule abstained.
func (p *Comparison) count(g *domain.ImpactGroup, c *Case, cause *domain.RuleOutcome) {
	addSample(g, p.sample(c, cmp.Or(cause, &domain.RuleOutcome{})))
}

// sample leaves out the rule's own words unless Excerpts is set, because they could quote any part of the content.
func (p *Comparison) sample(c *Case, cause *domain.RuleOutcome) domain.ImpactSample {
	s := domain.ImpactSample{Decision: c.Decision, Space: c.Item.Space, Rule: cause.Rule, Failure: cause.Failure}
	if p.Excerpts {
		s.Text = c.Item.Excerpt(SampleBytes)
		s.Detail = cause.Detail
		s.Written = c.Item.At
		s.Status = c.Status
	}
	return s
}

func addSample(g *domain.ImpactGroup, s domain.ImpactSample) {
	i, _ := slices.BinarySearchFunc(g.Samples, s, func(a, b domain.ImpactSample) int {
		return b.Decision.Time().Compare(a.Decision.Time())
	})
	g.Count++
	g.Samples = slices.Insert(g.Samples, i, s)
	g.Samples = g.Samples[:min(len(g.Samples), domain.PreviewSamples)]
}
