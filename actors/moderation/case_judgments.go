package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// addJudgments sets a case's complete automatic decision, and what people have said about the revision. It reports
// false if the evidence with that ID is not that of the revision's first decision.
//
// Judgments.Human is the last decision of a moderator who looked at the revision itself. Bans, recalls, raid tickets
// and other bulk actions do not count. Neither does a correction by the sample's own reviewer, which only repeats the
// review. Judgments.Rate is 0 unless the automatic decision was sampled.
func (r *pageReader) addJudgments(c *Case, evidence domain.ID) (first bool) {
	item := &c.Evidence.Item
	j := &domain.QualityJudgments{}
	var sample storedSample
	if r.view.Get(sampleKey(item.Space, sampleID(item.Author.ID, item.ID, item.Rev)), &sample) && sample.Trial == 0 {
		j.Rate = sample.Judgments.Rate
		j.Review = sample.Judgments.Review
	}
	key := firstDecisionKey(item)
	key = key[:len(key)-2]
	r.decisions.Scan(key, key, func(k shard.Key, val []byte) bool {
		var d domain.Decision
		switch {
		case r.failed(k, r.readComplete(&d, val)):
			first = false
		case isFirstDecision(k):
			c.Was = d
			first = d.ID == evidence
		case d.Origin() == domain.OriginModel && d.Reports == 0:
			c.Was = d
		case d.Automated() || c.Was.Raid:
		case d.By != sample.Reviewer || c.Was.Status == domain.Held:
			j.Human = d.Status
		}
		return first
	})
	c.Judgments = j
	return first
}

// readComplete decodes a stored decision as decisionCodec does, but with the page's cache of rule versions.
func (r *pageReader) readComplete(d *domain.Decision, val []byte) error {
	if err := wire.Unmarshal(val, d); err != nil || d.Versions == [16]byte{} {
		return err
	}
	versions, err := r.versionsOf(d.Versions, len(d.Rules))
	for i := range versions {
		versions[i].restore(&d.Rules[i])
	}
	d.Versions = [16]byte{}
	return err
}

// Conclude returns the strictest action of the rules' outcomes, and whether one of them asks for a review. It first
// recomputes the outcomes' exemptions.
func Conclude(outcomes []domain.RuleOutcome) (action domain.Action, review bool) {
	for i := range outcomes {
		outcomes[i].Exempt = false
	}
	applyExemptions(&domain.Judgement{Outcomes: outcomes})
	for i := range outcomes {
		action = max(action, outcomes[i].Effect())
	}
	return action, wantsReview(outcomes)
}
