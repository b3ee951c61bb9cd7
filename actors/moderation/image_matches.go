package moderation

import "ticketing/domain"

// addImageOutcome appends the default effect of an item's hash list matches. No rule can exempt an item from it.
func addImageOutcome(j *domain.Judgement, item *domain.Item) {
	o, ok := domain.ImageOutcome(item)
	if !ok {
		return
	}
	j.Outcomes = append(j.Outcomes, o)
	if len(j.Reads) > 0 {
		j.Reads = append(j.Reads, nil)
	}
}

// replayImageOutcome recomputes the outcome from the matches in the evidence. It needs neither the image nor the lists.
func replayImageOutcome(item *domain.Item, stored domain.RuleOutcome) domain.RuleReplay {
	now, _ := domain.ImageOutcome(item)
	return domain.RuleReplay{
		Rule:     stored.Rule,
		Same:     now.Action == stored.Action,
		SameFuel: true,
		Stored:   stored,
		Now:      now,
	}
}
