package backtest

import (
	"slices"

	"ticketing/domain"
)

// A Comparison tallies how the decisions of two rule sets differ. It is not safe for concurrent use.
type Comparison struct {
	domain.Impact
	Excerpts bool // samples include the start of their text
}

// Add counts a case that the current rules decide as before, and the proposed rules as after. Only the failures of the
// rules for which changed returns true are counted.
func (p *Comparison) Add(c *Case, before, after *domain.Decision, changed func(rule string) bool) {
	p.Evaluated++

	failed := func(o domain.RuleOutcome) bool { return o.Failure != "" && changed(o.Rule) }
	if slices.ContainsFunc(before.Rules, failed) {
		p.FailedBefore++
	}
	if i := slices.IndexFunc(after.Rules, failed); i >= 0 {
		p.count(&p.Failed, c, &after.Rules[i])
	}

	group := &p.Held
	cause := after.Deciding()
	opposite := domain.Approved
	switch after.Status {
	case before.Status:
		return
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
}

// count adds a case to a group. cause is nil if every rule abstained. A sample never has the rule's own words, which
// could quote any part of the content.
func (p *Comparison) count(g *domain.ImpactGroup, c *Case, cause *domain.RuleOutcome) {
	s := domain.ImpactSample{Decision: c.Decision, Space: c.Item.Space}
	if cause != nil {
		s.Rule = cause.Rule
		s.Failure = cause.Failure
	}
	if p.Excerpts {
		s.Text = c.Item.Excerpt(SampleBytes)
	}

	i, _ := slices.BinarySearchFunc(g.Samples, s, func(a, b domain.ImpactSample) int {
		return b.Decision.Time().Compare(a.Decision.Time())
	})
	g.Count++
	g.Samples = slices.Insert(g.Samples, i, s)
	g.Samples = g.Samples[:min(len(g.Samples), domain.PreviewSamples)]
}
