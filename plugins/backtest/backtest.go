// Package backtest runs a candidate rule on past content and compares its verdicts with the recorded decisions. It does
// no I/O, so the same cases always produce the same report.
package backtest

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/rulefield"
	"ticketing/plugins/memstate"
)

// Limits of a report.
const (
	maxSamples  = 50  // samples each of newly caught, newly released and failed items
	SampleBytes = 300 // bytes of text per sample
)

// A Label is an item's ground truth, from an outside source.
type Label uint8

// The labels. Good items should pass, and bad items should be caught.
const (
	Unlabelled Label = iota
	Good
	Bad
)

// A Truth maps item IDs, or the IDs derived from import keys, to labels.
type Truth map[domain.ID]Label

// NewTruth indexes labels by ID.
func NewTruth(l *domain.Labels) Truth {
	t := make(Truth, l.Len())
	for _, id := range l.Good {
		t[id] = Good
	}
	for _, id := range l.Bad {
		t[id] = Bad
	}
	return t
}

// Of returns an item's label. It looks up the item's ID first, and then its import key.
func (t Truth) Of(id domain.ID) Label {
	if l := t[id]; l != Unlabelled {
		return l
	}
	return t[id.Imported()]
}

// A Case is an item with its recorded decision.
type Case struct {
	Item   *domain.Item
	Was    domain.Status        // the rules' decision; Pending or 0 if there is none
	Rules  []domain.RuleOutcome // those that caught or exempted the item; others may be among them
	Status domain.Status        // the current status
	Human  bool                 // Status comes from human review
	Label  Label
	// Excerpt, if set, replaces the start of the item as a sample's text.
	Excerpt string
	// Decision is the ID of the recorded decision. Without it, a failure is counted but not sampled.
	Decision domain.ID
}

// caught reports whether a status prevents immediate publication.
func caught(s domain.Status) bool { return s == domain.Held || s == domain.Rejected }

// A Run evaluates cases with a candidate rule. It is not safe for concurrent use. Cases must be grouped by their
// author's slot, and ordered by time within a slot. The rule's state starts empty in each slot, as it does in the
// moderation service.
type Run struct {
	judge  domain.Judge
	rule   string
	states map[string]*memstate.State // the current slot's rule state, by space
	slot   domain.Slot
	report domain.BacktestReport

	// Fields are those that the candidate reads. Items that are older than one of them count as unrecorded.
	Fields rulefield.Set
}

// New starts a run with a judge that has one rule. To resume a run, pass its report so far. The next case must then
// belong to a new slot.
func New(judge domain.Judge, rule string, report *domain.BacktestReport) *Run {
	r := &Run{judge: judge, rule: rule, states: map[string]*memstate.State{}}
	if report != nil {
		r.report = Clone(report)
	}
	return r
}

// Clone returns a copy of a report that can be modified independently.
func Clone(report *domain.BacktestReport) domain.BacktestReport {
	c := *report
	c.Caught = slices.Clone(c.Caught)
	c.Released = slices.Clone(c.Released)
	c.Failures = slices.Clone(c.Failures)
	return c
}

// Report returns a copy of the report so far.
func (r *Run) Report() domain.BacktestReport { return Clone(&r.report) }

// Miss counts decisions whose evidence has been deleted.
func (r *Run) Miss(n uint64) { r.report.Missing += n }

// Skip counts decisions for which no evidence was ever stored.
func (r *Run) Skip(n uint64) { r.report.Unseen += n }

// Judge evaluates one case. The case is not counted if the candidate does not apply to the item's kind.
func (r *Run) Judge(c *Case) {
	if slot := c.Item.Author.ID.Slot(); slot != r.slot {
		clear(r.states)
		r.slot = slot
	}
	state := r.states[c.Item.Space]
	if state == nil {
		state = memstate.New()
		r.states[c.Item.Space] = state
	}
	j := r.judge.Judge(c.Item, &domain.StateWithOutcomes{RuleState: state, Outcomes: r.inputs(c)})
	state.Settle()
	if len(j.Outcomes) == 0 {
		return
	}
	o := &j.Outcomes[0]
	o.Rule = r.rule
	p := &r.report
	p.Judged++
	if r.Fields.Unrecorded(c.Item) {
		p.Unrecorded++
	}
	if o.Effects != nil && len(o.Effects.Labels) > 0 {
		p.WouldLabel++
	}
	p.Fuel += o.Fuel
	p.MaxFuel = max(p.MaxFuel, o.Fuel)
	p.Micros += uint64(o.Micros)
	if o.Failure != "" {
		p.Failed++ // there is no verdict to compare
		if !c.Decision.IsZero() {
			p.Failures = sample(p.Failures, c, o)
		}
		return
	}
	if slices.ContainsFunc(c.Rules, func(by domain.RuleOutcome) bool { return by.ExemptsFrom(o) }) {
		o.Action = domain.ActionNone
		o.Exempt = true
	}
	r.compare(c, o)
}

// inputs returns the stored outcomes that the candidate may read: those of other rules, and for a server-wide rule not
// those of a space's rules, which run later.
func (r *Run) inputs(c *Case) []domain.RuleOutcome {
	serverWide := !strings.Contains(r.rule, "/")
	return slices.DeleteFunc(slices.Clone(c.Rules), func(o domain.RuleOutcome) bool {
		return o.Rule == r.rule || (serverWide && strings.Contains(o.Rule, "/"))
	})
}

// compare tallies the candidate's verdict against the item's status, human decision, label and automatic decision.
func (r *Run) compare(c *Case, o *domain.RuleOutcome) {
	p := &r.report
	now := o.Catches()
	if column := int(c.Status) - int(domain.Pending); int(o.Action) < len(p.Matrix) && column >= 0 &&
		column < len(p.Matrix[0]) {
		p.Matrix[o.Action][column]++
	}
	if c.Human {
		p.Human.Add(now, c.Status == domain.Rejected)
	}
	if c.Label != Unlabelled {
		p.Labels.Add(now, c.Label == Bad)
	}
	if c.Was <= domain.Pending {
		return
	}
	p.Automatic.Add(now, caught(c.Was))
	switch {
	case !caught(c.Was) && (now || r.endsExemption(c, o)):
		p.NewCaught++
		p.Caught = sample(p.Caught, c, o)
	case !now && r.releases(c, o):
		p.NewFree++
		p.Released = sample(p.Released, c, o)
	}
}

// releases reports whether the item was caught only by the present version of the rule, or by rules from which the
// candidate exempts it.
func (r *Run) releases(c *Case, candidate *domain.RuleOutcome) (released bool) {
	for i := range c.Rules {
		if o := &c.Rules[i]; o.Catches() {
			if o.Rule != r.rule && !candidate.ExemptsFrom(o) {
				return false
			}
			released = true
		}
	}
	return released
}

// endsExemption reports whether a rule would have caught the item without an exemption that the candidate drops.
func (r *Run) endsExemption(c *Case, candidate *domain.RuleOutcome) bool {
	for i := range c.Rules {
		o := &c.Rules[i]
		if !o.Exempt || o.Action < domain.ActionHold || o.Rule == r.rule || candidate.ExemptsFrom(o) {
			continue
		}
		if !slices.ContainsFunc(c.Rules, func(by domain.RuleOutcome) bool {
			return by.Rule != r.rule && by.ExemptsFrom(o)
		}) {
			return true
		}
	}
	return false
}

// sample keeps the cases whose items have the lowest hashes. The selection is pseudorandom, and does not depend on the
// order of the cases or on where a run was interrupted.
func sample(have []domain.Sample, c *Case, o *domain.RuleOutcome) []domain.Sample {
	less := func(a, b *domain.Sample) int {
		if x, y := rank(a), rank(b); x != y {
			if x < y {
				return -1
			}
			return 1
		}
		return bytes.Compare(a.Subject[:], b.Subject[:])
	}
	s := domain.Sample{
		Kind:     c.Item.Kind,
		Subject:  c.Item.ID,
		Author:   c.Item.Author.ID,
		Was:      c.Status,
		Now:      o.Action,
		Human:    c.Human,
		Decision: c.Decision,
		Failure:  o.Failure,
	}
	if len(have) == maxSamples && less(&s, &have[maxSamples-1]) >= 0 {
		return have
	}
	s.Text = cmp.Or(c.Excerpt, c.Item.Excerpt(SampleBytes))
	s.Detail = o.Detail
	i, _ := slices.BinarySearchFunc(have, s, func(a, b domain.Sample) int { return less(&a, &b) })
	have = slices.Insert(have, i, s)
	return have[:min(len(have), maxSamples)]
}

func rank(s *domain.Sample) uint64 { return domain.Hash64([]byte("backtest"), s.Subject[:]) }
