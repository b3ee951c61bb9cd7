package backtest

import (
	"maps"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/rulefield"
	"ticketing/plugins/memstate"
)

// A Preview counts the cases that a stateless rule matches, and collects samples. It is for one goroutine.
type Preview struct {
	judge    domain.Judge
	state    *memstate.State
	result   domain.RulePreview
	rules    map[string]*domain.RuleMatchCounts
	approved []domain.PreviewSample // matches that moderators approved: the likely false positives
	others   []domain.PreviewSample

	// Fields are those that a rule reads. Items that are older than one of them count as unrecorded.
	Fields rulefield.Set
}

// NewPreview returns an empty preview for a judge that has one rule.
func NewPreview(judge domain.Judge) *Preview {
	return &Preview{judge: judge, state: memstate.New(), rules: map[string]*domain.RuleMatchCounts{}}
}

// Add evaluates the case of a decision, and returns the number of cases so far. Cases must arrive newest first, with
// the outcomes that the rule may read in Rules.
func (p *Preview) Add(decision *domain.Decision, c *Case) uint64 {
	p.result.Evaluated++
	if p.Fields.Unrecorded(c.Item) {
		p.result.Unrecorded++
	}
	p.result.Since = decision.ID.Time()
	switch o := p.evaluate(c); {
	case o.Failure != "":
		p.result.Failed++
	case matched(&o):
		p.count(previewSample(decision, c, &o))
	}
	return p.result.Evaluated
}

// Test evaluates a case without counting it.
func (p *Preview) Test(decision *domain.Decision, c *Case) *domain.PreviewSample {
	o := p.evaluate(c)
	s := previewSample(decision, c, &o)
	return &s
}

func (p *Preview) evaluate(c *Case) domain.RuleOutcome {
	defer p.state.Reset()
	state := &domain.StateWithOutcomes{RuleState: p.state, Outcomes: c.Rules}
	if outcomes := p.judge.Judge(c.Item, state).Outcomes; len(outcomes) > 0 {
		return outcomes[0]
	}
	return domain.RuleOutcome{Abstain: true}
}

func matched(o *domain.RuleOutcome) bool {
	return o.Failure == "" && !o.Abstain && o.Action != domain.ActionNone
}

func (p *Preview) count(s domain.PreviewSample) {
	p.result.Add(&s)
	for _, name := range s.Rules {
		if p.rules[name] == nil {
			p.rules[name] = &domain.RuleMatchCounts{Name: name}
		}
		p.rules[name].Add(&s)
	}
	switch {
	case s.Reviewed && s.Status == domain.Approved && len(p.approved) < domain.PreviewSamples/2:
		p.approved = append(p.approved, s)
	case len(p.others) < domain.PreviewSamples:
		p.others = append(p.others, s)
	}
}

func previewSample(decision *domain.Decision, c *Case, o *domain.RuleOutcome) domain.PreviewSample {
	it := c.Item
	s := domain.PreviewSample{
		Decision:   decision.ID,
		Kind:       decision.Kind,
		Subject:    it.ID,
		Post:       it.Post,
		Space:      it.Space,
		AuthorName: it.Author.Name,
		AuthorAge:  it.AuthorAge,
		At:         it.At,
		Text:       it.Excerpt(SampleBytes),
		Status:     c.Status,
		Reviewed:   c.Human,
		Rules:      []string{},
	}
	if !matched(o) {
		return s
	}
	s.Action = o.Action
	for _, m := range o.Matches {
		s.Rules = append(s.Rules, m.Name)
	}
	return s
}

// Result returns the counts and samples so far. Rules and Samples are never nil.
func (p *Preview) Result() domain.RulePreview {
	r := p.result
	r.Rules = []domain.RuleMatchCounts{}
	for _, name := range slices.Sorted(maps.Keys(p.rules)) {
		r.Rules = append(r.Rules, *p.rules[name])
	}
	r.Samples = append(append([]domain.PreviewSample{}, p.approved...), p.others...)
	r.Samples = r.Samples[:min(len(r.Samples), domain.PreviewSamples)]
	return r
}
