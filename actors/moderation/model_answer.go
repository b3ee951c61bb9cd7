package moderation

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

type finishCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Decisions   []domain.ID        `cbor:"2,keyasint"`
	Answer      domain.ModelAnswer `cbor:"3,keyasint"`
}

// FinishedRequests says what became of the requests of one command. Those that were already finished are in neither.
type FinishedRequests struct {
	Applied uint64 `cbor:"1,keyasint,omitempty"`
	Dropped uint64 `cbor:"2,keyasint,omitempty"`
}

// finishModelRequests removes requests from the queue, and applies the same answer or failure to each. It drops the
// requests that no longer need an answer: see [service.pendingRequest].
func (s *service) finishModelRequests(tx *shard.Tx, c *finishCommand) (out FinishedRequests, err error) {
	s.stats.beginBatch(&tx.View)
	for _, id := range c.Decisions {
		p := s.pendingRequest(&tx.View, id)
		queued := s.unindex(tx, c.Answer.Endpoint, id)
		dropModelRequest(tx, id)
		if p == nil {
			if queued {
				out.Dropped++
			}
			continue
		}
		if err := s.applyAnswer(tx, p, c.Answer); err != nil {
			return out, domain.Wrap("moderation.finishModelRequests", err)
		}
		out.Applied++
	}
	return out, nil
}

// applyAnswer re-evaluates a revision with a model's answer. It always appends a decision, but announces it only if the
// content was waiting or the verdict has changed. If the call failed, the rules do not run again, and the request's
// failure policy applies.
func (s *service) applyAnswer(tx *shard.Tx, p *pendingRequest, answer domain.ModelAnswer) (err error) {
	old := &p.decision
	item := &p.evidence.Item
	answer.Trigger = p.Trigger
	answer.UncheckedImages = uint8(max(len(item.Images())-int(answer.CheckedImages), 0))
	if earlier := item.ModelAnswer(); earlier != nil && earlier.Embedding != nil {
		answer.Embedding = earlier.Embedding // learned models still read it
	} else if !wantsEmbedding(old) {
		answer.Embedding = nil
	}

	j := earlierOutcomes(p)
	generation := old.Generation
	if answer.Failure == "" {
		if generation, err = s.evaluateWithAnswer(tx, p, &answer, &j); err != nil {
			return err
		}
	}

	o := modelOutcome(&p.ModelRequest, &answer)
	for i := range j.Outcomes {
		if held := &j.Outcomes[i]; slices.Contains(o.Exempts, held.Rule) && held.Action == domain.ActionHold {
			held.Exempt = true
		}
	}

	d := concludeWithAnswer(p, j.Outcomes, o, &answer)
	d.Kind = old.Kind
	d.Generation = generation
	d.Model = withoutRationale(answer)

	switch {
	case old.ReasonCode() == domain.ReasonModelWait: // the content was approved, and is held only for this answer
		s.reapplyHolds(tx, d, item)
	case old.Status == domain.Held:
		s.reapplyOverrides(tx, d, item)
	case d.Status == domain.Held:
		d.Reports = p.reports // so that the hold joins the ticket of the reports
	}

	s.recordReevaluation(tx, d, &p.evidence, j.Reads)
	if old.Editor == nil {
		labelAfterReevaluation(tx, d, item, old.Rules)
	}
	recount(tx, d, old.Status)
	if len(j.Shadows) > 0 {
		shadows := domain.Judgement{Shadows: j.Shadows}
		s.stats.count(tx, keyOf(d), itemForSamples(item, d.ID, &shadows), &shadows)
	}
	announceAnswer(tx, p, d)
	return nil
}

// concludeWithAnswer combines the rules' outcomes and the model's outcome, own, into a decision. If the model left
// images unchecked, held content stays held even if the rules now approve it. The exception is ReasonModelWait: that
// content was already approved, and was held only until the answer arrived.
func concludeWithAnswer(p *pendingRequest, rules []domain.RuleOutcome, own domain.RuleOutcome,
	a *domain.ModelAnswer) *domain.Decision {
	old := &p.decision
	item := &p.evidence.Item
	d := conclude(item, append(rules, own))
	if a.UncheckedImages == 0 || d.Status != domain.Approved || old.Status != domain.Held ||
		old.ReasonCode() == domain.ReasonModelWait {
		explainModelHold(d, a)
		return d
	}

	own.Action = domain.ActionHold
	own.Detail = old.Reason
	d = conclude(item, append(rules, own))
	if own.Failure == "" {
		d.SetReason(old.ReasonCode(), old.Reason)
	}
	return d
}

// explainModelHold gives d the reason that follows from an answer, if the answer is what holds the content.
func explainModelHold(d *domain.Decision, a *domain.ModelAnswer) {
	if o := d.Deciding(); a != nil && a.Verdict == domain.ModelViolation && d.Status == domain.Held && o != nil &&
		o.Rule == domain.ModelRule {
		code, text := holdReason(a)
		setHoldReason(d, code, text)
	}
}

// announceAnswer emits a decision unless the content is published, stays as it is, and gets no message.
func announceAnswer(tx *shard.Tx, p *pendingRequest, d *domain.Decision) {
	old := &p.decision
	if p.edited && d.Status == domain.Approved {
		return
	}

	e := withMessages(tx, moderatedEvent(d))
	unchanged := d.Verdict().Action == old.Verdict().Action && d.Review == old.Review && e.Messages == nil
	if !p.Waiting && unchanged {
		return
	}

	e.Text = p.evidence.externalSummary()
	e.Decision.Review = d.Review && !old.Review
	if p.Waiting { // as a first decision it applies only to pending content, so it cannot overtake a removal
		e.Decision.Ticket = domain.ID{}
	}
	if p.edited && d.Status == domain.Held { // hides the revision without a ticket: moderators review only the newest
		e.Decision.Status = domain.Pending
	}
	tx.Emit(e)
}

// earlierOutcomes returns a copy of the plugins' outcomes in a request's decision, with one entry of Reads for each.
func earlierOutcomes(p *pendingRequest) (j domain.Judgement) {
	for i, o := range p.decision.Rules {
		if o.Rule != domain.ModelRule {
			j.Outcomes = append(j.Outcomes, o)
			j.Reads = append(j.Reads, readsOf(p.evidence.Reads, i))
		}
	}
	return j
}

// evaluateWithAnswer adds the answer and the open reports to the evidence, and updates j with what the rules make of
// them. The rules run with and without both, so that an answer cannot expose content to rules that were added since, or
// undo a verdict that depended on a rule's state. j.Shadows gets the comparisons that the answer has changed. If a rule
// fails, p.Release is cleared, so that the model's own outcome lifts no hold. The space's fuel is refunded.
func (s *service) evaluateWithAnswer(tx *shard.Tx, p *pendingRequest, answer *domain.ModelAnswer,
	j *domain.Judgement) (generation uint64, err error) {
	item := &p.evidence.Item
	defer s.refundFuel(item.Space)()
	without, _, err := s.rerunRules(tx, item)
	if err != nil {
		return 0, err
	}

	item.EnsureSignals().Model = answer
	item.Signals.Reports = cmp.Or(p.reports, item.Signals.Reports)
	with, generation, err := s.rerunRules(tx, item)
	for i := range with.Outcomes {
		if with.Outcomes[i].Failure != "" { // the rule might have objected to a release
			p.Release = nil
		} else {
			mergeOutcome(j, &with.Outcomes[i], readsOf(with.Reads, i), without.Outcomes)
		}
	}

	for i := range j.Outcomes {
		j.Outcomes[i].Exempt = false
	}

	s.adjustOutcomes(tx, item, j)
	j.Shadows = slices.DeleteFunc(with.Shadows, func(o domain.ShadowOutcome) bool {
		return slices.ContainsFunc(without.Shadows, func(before domain.ShadowOutcome) bool {
			return before.Rule == o.Rule && before.Action == o.Action && (o.Alone || before.Actual == o.Actual)
		})
	})
	return generation, err
}

// mergeOutcome puts o, a rule's outcome with the model's answer, into j if it differs from that rule's outcome in
// without, the run without the answer. It also replaces an outcome in j that agrees with o, because only the new reads
// replay with the new evidence.
func mergeOutcome(j *domain.Judgement, o *domain.RuleOutcome, reads []byte, without []domain.RuleOutcome) {
	sameRule := func(other domain.RuleOutcome) bool { return other.Rule == o.Rule }
	base := slices.IndexFunc(without, sameRule)
	earlier := slices.IndexFunc(j.Outcomes, sameRule)
	changed := base >= 0 && without[base].Failure == "" && !sameVerdict(o, &without[base])
	switch {
	case earlier >= 0 && (changed || sameVerdict(o, &j.Outcomes[earlier])):
		j.Outcomes[earlier] = *o
		j.Reads[earlier] = reads
	case changed:
		j.Outcomes = append(j.Outcomes, *o)
		j.Reads = append(j.Reads, reads)
	}
}

// sameVerdict reports whether two outcomes agree in their action, score, labels, matches and effects. It ignores
// reasons and costs.
func sameVerdict(a, b *domain.RuleOutcome) bool {
	return a.Abstain == b.Abstain && a.Action == b.Action && a.Score == b.Score && a.Review == b.Review &&
		a.Failure == b.Failure && slices.Equal(a.Labels, b.Labels) && slices.Equal(a.Exempts, b.Exempts) &&
		slices.EqualFunc(a.Matches, b.Matches, func(a, b domain.RuleMatch) bool { return a.Name == b.Name }) &&
		reflect.DeepEqual(a.Effects, b.Effects)
}

// maxReleaseScore is the highest score of an answer that releases content. A model that stays just below its own
// threshold is as unsure as the rule was, so a moderator decides.
const maxReleaseScore = domain.FullScore / 5

// releases reports whether an answer is clean and certain enough to lift a hold, and covers all of the item's images.
func releases(a *domain.ModelAnswer) bool {
	return a.Verdict == domain.ModelClean && a.Score <= maxReleaseScore && a.UncheckedImages == 0
}

// holdReason returns the reason that the author reads when a model holds content. It names the most specific violation
// that the local model found. Other models define their own labels, so they get a generic message.
func holdReason(a *domain.ModelAnswer) (domain.ReasonCode, string) {
	for _, r := range [...]struct{ label, reason string }{
		{"threat", "It reads as threatening."},
		{"identity_attack", "It reads as an attack on people for what they are."},
		{"insult", "It reads as insulting."},
		{"spam", "It looks like spam or a scam."},
		{"toxicity", "It reads as rude or disrespectful."},
	} {
		found := slices.ContainsFunc(a.Labels, func(l domain.Scored) bool { return l.Name == r.label })
		if found && a.Model == domain.LocalModelName {
			return domain.ReasonFinding, r.reason
		}
	}
	return domain.ReasonModelFlag, holdMessages[domain.ReasonModelFlag]
}

// modelOutcome converts a model's answer into an outcome like a rule's. Depending on the request's settings, it holds
// the content, or exempts it from the rules that held it. It never rejects.
func modelOutcome(r *ModelRequest, a *domain.ModelAnswer) domain.RuleOutcome {
	o := domain.RuleOutcome{Rule: domain.ModelRule, Score: a.Score}
	for _, label := range a.Labels {
		o.Labels = append(o.Labels, label.Name)
		o.LabelScores = append(o.LabelScores, label.Score)
	}

	switch a.Verdict {
	case domain.ModelViolation:
		if r.Hold {
			o.Action = domain.ActionHold
			_, o.Detail = holdReason(a)
		}
	case domain.ModelClean:
		if releases(a) {
			o.Exempts = r.Release
		}
	default:
		o.Failure = cmp.Or(a.Failure, "no usable answer")
		if r.HoldOnFailure || (a.Refused && r.HoldOnRefusal) {
			o.Action = domain.ActionHold
		}
	}
	return o
}

// withoutRationale returns the copy of an answer that a decision stores. The rationale and the embedding reveal the
// content, so only the evidence has them, which can be erased.
func withoutRationale(a domain.ModelAnswer) *domain.ModelAnswer {
	a.Rationale = ""
	a.Embedding = nil
	return &a
}

// addRationale completes a decision's answer from its evidence, unless that was erased.
func addRationale(v *shard.View, d *domain.Decision) {
	var e storedEvidence
	if d.Model != nil && v.Get(evidenceKey(d.ID), &e) {
		d.Model = cmp.Or(e.Item.ModelAnswer(), d.Model)
	}
}

// replayedModelOutcome stands in for the replay of an answer's own outcome.
func replayedModelOutcome(stored domain.RuleOutcome) domain.RuleReplay {
	return domain.RuleReplay{
		Rule:     stored.Rule,
		Same:     true,
		SameFuel: true,
		Outside:  true,
		Stored:   stored,
		Now:      stored,
		Note:     "The external model is not called again. The rules were replayed with its stored answer.",
	}
}

// FinishModelRequests applies one answer or failure to requests of one shard and one endpoint, named by their
// decisions. Each request takes effect at most once, however often it is finished. decisions must not be empty, and
// answer.Endpoint must be set even for a failure.
func (c Client) FinishModelRequests(ctx context.Context, decisions []domain.ID,
	answer domain.ModelAnswer) (FinishedRequests, error) {
	cmd := &finishCommand{Decisions: decisions, Answer: answer}
	out, _, err := system.Command[FinishedRequests](ctx, c.sys, Name, decisions[0].Slot(), opFinishModelRequests, cmd)
	return out, err
}
