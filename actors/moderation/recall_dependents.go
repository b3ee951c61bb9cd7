package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A recall also covers the content that other rules have stopped because of a label from the recalled rule. The
// candidates, called dependents, are the stopped revisions of the authors whom that rule has labeled.

// addDependents lists the dependents that belong to a page. It shortens a page that has too many.
func (s *service) addDependents(v *shard.View, q *stoppedQuery, p *stoppedPage) {
	rows := v.Scanner(nil)
	defer rows.Close()

	for slot := q.From.Slot; slot < p.Next.Slot; slot++ {
		rows.Scan(shard.KeyAt(tableLabels, slot), nil, func(k shard.Key, _ []byte) bool {
			var row storedLabels
			if v.Get(slices.Clone(k), &row) && row.hasGrantFrom(&q.Filter) {
				author, space := authorAndSpace(k)
				p.Dependents = append(p.Dependents, dependentsOf(v, &q.Filter, author, space)...)
			}
			return true
		})
		if len(p.Dependents) >= scanPageDecisions {
			p.Items = slices.DeleteFunc(p.Items, func(it stoppedItem) bool { return it.Decision.Slot() > slot })
			p.Next = scanCursor{Slot: slot + 1}
		}
	}

	// Only its decision tells of a label that has expired.
	for _, id := range p.recallable() {
		record, _ := s.decision(v, &byID{id})
		if d := &record.Decision; lostGrant(v, d) {
			p.Dependents = append(p.Dependents, dependentsOf(v, &q.Filter, d.Author, d.Space)...)
		}
	}

	slices.SortFunc(p.Dependents, compareIDs)
	p.Dependents = slices.Compact(p.Dependents)
}

// lostGrant reports whether a decision has set a label whose grant is no longer in the author's row.
func lostGrant(v *shard.View, d *domain.Decision) bool {
	if d.AddedLabels() == nil {
		return false
	}

	var row storedLabels
	v.Get(labelsKey(d.Author, d.Space), &row)
	return slices.ContainsFunc(d.AddedLabels(), func(l domain.AddedLabel) bool {
		return !slices.ContainsFunc(row.Grants, func(g labelGrant) bool { return g.Decision == d.ID && g.Name == l.Name })
	})
}

// dependentsOf returns the standing decisions in which rules saw a label of an author and stopped their content, except
// those that the filter selects itself.
func dependentsOf(v *shard.View, f *domain.RecallFilter, author domain.ID, space string) (ids []domain.ID) {
	var last domain.Decision
	examine := func() {
		if last.ID.IsZero() || last.Space != space || last.Status == domain.Approved || last.ByPerson() {
			return
		}
		inRange := inTimeRange(f, last.ID) || last.Origin() == domain.OriginRecall
		if inRange && len(matchingOutcomes(f, last.Rules)) > 0 {
			return
		}
		if e, ok := storedInput(v, last.ID); ok && hasAuthorLabels(&e.Item) {
			ids = append(ids, last.ID)
		}
	}

	v.Scan(shard.KeyOf(tableDecision, author), func(_ shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		if d.Subject != last.Subject {
			examine()
		}
		last = d
		return true
	})
	examine()
	return ids
}
