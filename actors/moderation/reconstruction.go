package moderation

import (
	"cmp"
	"context"
	"slices"

	"ticketing/domain"
)

// A Reconstruction evaluates variants of a past decision's item with the rules, configurations and state that made the
// decision. It writes nothing, and is for one goroutine.
type Reconstruction struct {
	Decision domain.Decision
	Item     domain.Item // empty if there is no evidence
	Note     string      // why the decision cannot be reconstructed
	Nameless bool        // the author's account was deleted
	// NotReplayed names the rules whose stored outcome Open could not reproduce. They keep it in every variant.
	NotReplayed []string

	client Client
	reads  [][]byte
	probes []domain.RuleProbe // by outcome; nil keeps the stored one
	order  []int              // of the outcomes, as the rules ran
}

// Reconstruct reads a decision and its evidence. The caller checks who may see them, and then calls Open.
func (c Client) Reconstruct(ctx context.Context, id domain.ID) (*Reconstruction, error) {
	if id.Slot() >= domain.Slots {
		return nil, domain.Errorf(domain.NotFound, "Decision not found.")
	}
	record, err := queryConcurrently[Record](ctx, c, id.Slot(), opDecision, &byID{id})
	if err != nil {
		return nil, domain.Wrap("moderation.Reconstruct", err)
	}
	r := &Reconstruction{Decision: record.Decision, Note: whyNotReplayable(&record), client: c}
	if record.Evidence != nil {
		r.Item = record.Evidence.Item
		r.reads = record.Evidence.Reads
		r.Nameless = record.Nameless
	}
	return r, nil
}

// Open starts the rules and replays the original item once. The caller calls Close, also after an error.
func (r *Reconstruction) Open(ctx context.Context) error {
	stored := r.Decision.Rules
	r.probes = make([]domain.RuleProbe, len(stored))
	for i := range stored {
		if err := r.openProbe(ctx, i); err != nil {
			return domain.Wrap("moderation.Open", err)
		}
		r.order = append(r.order, i)
	}

	slices.SortStableFunc(r.order, func(a, b int) int { return cmp.Compare(r.runOrder(a), r.runOrder(b)) })
	var earlier []domain.RuleOutcome
	for _, i := range r.order {
		if p := r.probes[i]; p != nil {
			now := p.Run(&domain.Variant{Item: r.Item}, earlier)
			if now.Failure != stored[i].Failure || (now.Failure == "" && !sameVerdict(&now, &stored[i])) {
				p.Close()
				r.probes[i] = nil
			}
		}
		if r.probes[i] == nil && stored[i].IsPlugin() {
			r.NotReplayed = append(r.NotReplayed, stored[i].Rule)
		}
		earlier = append(earlier, stored[i])
	}
	return ctx.Err()
}

func (r *Reconstruction) openProbe(ctx context.Context, i int) error {
	o := &r.Decision.Rules[i]
	if !o.IsPlugin() {
		return nil
	}
	config, err := queryConcurrently[[]byte](ctx, r.client, r.Decision.ID.Slot(), opConfig, &whichConfig{o.Config})
	if err == nil {
		r.probes[i], err = r.client.replayer.OpenProbe(ctx, *o, config, readsOf(r.reads, i))
	}
	if kind := domain.KindOf(err); kind == domain.NotFound || kind == domain.Invalid {
		return ctx.Err()
	}
	return err
}

// runOrder orders the rules as they ran: the server's before a space's, and within both, learned models after the plain
// rules and before the other rules that read outcomes.
func (r *Reconstruction) runOrder(i int) (n int) {
	if ownerOf(r.Decision.Rules[i].Rule) != domain.FirstSpace {
		n = 3
	}
	if r.Decision.Rules[i].Learned() {
		n++
	} else if r.probes[i] != nil && r.probes[i].ReadsOutcomes() {
		n += 2
	}
	return n
}

// Evaluate returns what the rules conclude about a variant, without lockdowns, raid detection and sanctions. An
// external model's stored outcome counts as long as the variant has the model's answer.
func (r *Reconstruction) Evaluate(v *domain.Variant) *domain.Decision {
	j := domain.Judgement{Outcomes: slices.Clone(r.Decision.Rules)}
	earlier := make([]domain.RuleOutcome, 0, len(j.Outcomes))
	var released []string
	for _, i := range r.order {
		o := &j.Outcomes[i]
		switch stored := *o; {
		case r.probes[i] != nil:
			*o = r.probes[i].Run(v, earlier)
			if o.Failure != "" {
				o.Action = domain.ActionHold // a decision records the failure policy only if it applied
				if stored.Failure != "" {
					o.Action = stored.Action
				}
			}
			o.Downgraded = stored.Downgraded && o.Action == domain.ActionReject
		case o.Rule != domain.ModelRule:
		case r.Item.ModelAnswer() != nil && v.ModelAnswer() == nil:
			*o = domain.RuleOutcome{Rule: o.Rule, Abstain: true}
		default:
			released = o.Exempts
			o.Exempts = nil
		}
		earlier = append(earlier, *o)
		o.Exempt = false
	}

	applyExemptions(&j)
	for i := range j.Outcomes {
		if o := &j.Outcomes[i]; o.Action == domain.ActionHold && slices.Contains(released, o.Rule) {
			o.Exempt = true
		}
	}
	return conclude(&v.Item, j.Outcomes) // the result is never stored
}

// Input opens the reconstruction, which must have no Note, and returns what the plugin of the i-th outcome had.
func (r *Reconstruction) Input(ctx context.Context, i int) (*domain.RuleInput, error) {
	stored := r.Decision.Rules
	which := &whichConfig{stored[i].Config}
	config, err := queryConcurrently[[]byte](ctx, r.client, r.Decision.ID.Slot(), opConfig, which)
	if err != nil {
		return nil, err
	}
	if err := r.Open(ctx); err != nil {
		return nil, err
	}

	in := &domain.RuleInput{Item: r.Item, Outcome: stored[i], Config: config, Reads: readsOf(r.reads, i)}
	for _, earlier := range r.order[:slices.Index(r.order, i)] {
		in.Outcomes = append(in.Outcomes, stored[earlier])
	}
	return in, nil
}

// Close frees the rules' instances.
func (r *Reconstruction) Close() {
	for _, p := range r.probes {
		if p != nil {
			p.Close()
		}
	}
}
