package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// applyRules is the rules stage. It sets e.decision to what the rules conclude, and counts their outcomes for surge
// detection. judge runs the server's rule set, whose generation the decision records.
func (s *service) applyRules(tx *shard.Tx, e *evaluation, judge domain.Judge, generation uint64) {
	e.beforeRules = tx.Mark()
	e.judgement, e.decision = s.decideByRules(tx, judge, e.item)

	e.decision.Kind = e.decisionKind()
	e.decision.Generation = generation
	if e.amendment != nil {
		e.decision.Editor = &e.amendment.By
	}

	s.countTraffic(e.item, e.judgement.Outcomes)
}

// decideByRules runs the rules on a revision that they have not seen, and returns their outcomes and the decision that
// follows. item.Counts must be loaded. It writes the rules' state and charges the space's fuel quota, but does not
// store the decision.
func (s *service) decideByRules(tx *shard.Tx, judge domain.Judge,
	item *domain.Item) (domain.Judgement, *domain.Decision) {
	state := ruleState{tx: tx, slot: item.Author.ID.Slot(), author: item.Author.ID, space: item.Space}
	judgement := s.runRules(&tx.View, judge, item, &state)
	state.sweep(item.At)

	s.adjustOutcomes(tx, item, &judgement)

	d := conclude(item, judgement.Outcomes)
	d.At = tx.At()
	d.ID = decisionID(item.Author.ID.Slot(), item.ID, item.Rev, 0, d.At)
	return judgement, d
}

// runRules returns the outcomes of all plugins, followed by one for the images that match a hash list, if any do.
// server is the server's rule set.
func (s *service) runRules(v *shard.View, server domain.Judge, item *domain.Item,
	state domain.RuleState) domain.Judgement {
	j := s.runPlugins(v, server, item, state)
	if len(item.Images()) > 0 {
		addImageOutcome(&j, item)
	}
	return j
}

// runPlugins runs the server's rules that apply in the item's space, and then the space's own rules, which can read the
// earlier outcomes and are charged to the space's fuel quota. It merges both into one judgement. The space's Failed and
// RestartFuel are left out: the first is always empty, and the second has already been charged.
func (s *service) runPlugins(v *shard.View, server domain.Judge, item *domain.Item,
	state domain.RuleState) domain.Judgement {
	if item.Space == domain.FirstSpace {
		return server.Judge(item, state)
	}

	var space storedSpace
	v.Get(spaceKey(item.Space), &space)
	all := server.Judge(item, spaceScope{state, space.Without})
	if space.Fuel == 0 { // the space has no rules of its own
		return all
	}

	own := s.runSpaceRules(v, &space, item, &domain.StateWithOutcomes{RuleState: state, Outcomes: all.Outcomes})
	if all.Reads != nil || own.Reads != nil { // Reads[i] must stay the reads of Outcomes[i]
		reads := make([][]byte, len(all.Outcomes)+len(own.Outcomes))
		copy(reads, all.Reads)
		copy(reads[len(all.Outcomes):], own.Reads)
		all.Reads = reads
	}

	for _, shadow := range own.Shadows {
		for i := range all.Outcomes {
			if shadow.Alone { // a shadow without an active version is compared with all rules together
				shadow.Actual = max(shadow.Actual, all.Outcomes[i].Action)
			}
		}
		all.Shadows = append(all.Shadows, shadow)
	}

	all.Outcomes = append(all.Outcomes, own.Outcomes...)
	all.Notes = append(all.Notes, own.Notes...)
	return all
}

// adjustOutcomes marks the outcomes that count for less than the rule returned: another rule exempts the item, or the
// rule only holds since its rejections surged.
func (s *service) adjustOutcomes(tx *shard.Tx, item *domain.Item, j *domain.Judgement) {
	applyExemptions(j)
	s.applyFallbacks(tx, item, j.Outcomes)
}

// conclude combines the rules' outcomes into a decision, which has no ID or time yet. The strictest action counts, and
// if every rule abstained, the item is held for review, unless it is an event.
func conclude(item *domain.Item, outcomes []domain.RuleOutcome) *domain.Decision {
	d := &domain.Decision{
		Kind:    item.Kind,
		Subject: item.ID,
		Rev:     item.Rev,
		Author:  item.Author.ID,
		Rules:   outcomes,
		Space:   item.Space,
		Event:   item.Event,
	}

	switch strictest := d.Deciding(); {
	case strictest == nil && item.Event:
		d.Status = domain.Approved
	case strictest == nil:
		hold(d, domain.ReasonUndecided, item.Post)
	case strictest.Effect() == domain.ActionReject:
		code, text := ruleReason(strictest)
		d.Status = domain.Rejected
		d.Post = item.Post
		d.SetReason(code, text)
	case strictest.Effect() == domain.ActionHold:
		code, text := ruleReason(strictest)
		d.Status = domain.Held
		d.Post = item.Post
		setHoldReason(d, code, text)
	default:
		d.Status = domain.Approved
		d.Review = wantsReview(outcomes)
	}
	return d
}

// ruleReason returns what the author reads about an outcome that holds or rejects.
func ruleReason(o *domain.RuleOutcome) (domain.ReasonCode, string) {
	if o.Effect() == domain.ActionReject {
		return outcomeReason(o, "It breaks the rule ")
	}
	return outcomeReason(o, "A moderator will look at it because of the rule ")
}
