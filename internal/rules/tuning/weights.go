package tuning

import (
	"cmp"

	"ticketing/domain"
	"ticketing/internal/estimate"
)

// A label is a human judgment of an item.
type label struct {
	*Item
	violation bool
	weight    float64 // the number of items that it stands for
}

// A stratum is a group of items, and the labels that stand for them. The weights add up to the number of items, unless
// there are no labels.
type stratum struct {
	items  []*Item
	labels []label
	census bool // every item has its own label
}

// weigh groups items by how they could come to a human's attention, and gives each judgment the inverse of that
// probability as its weight.
//
// An item that the rules queued and a moderator decided stands for itself. All other items are represented by the
// random samples with the same fate. A decision that followed a report or an appeal counts only if the item is also a
// random sample, because the probability of a complaint is unknown and depends on the content.
func weigh(items []Item) []stratum {
	decided := stratum{census: true}
	rest := make([]stratum, fates)
	for i := range items {
		if it := &items[i]; it.Was == Queued && it.Decision != 0 {
			decided.items = append(decided.items, it)
			decided.labels = append(decided.labels, label{it, it.Decision == domain.Rejected, 1})
		} else {
			rest[it.Was].items = append(rest[it.Was].items, it)
		}
	}
	for i := range rest {
		rest[i].labels = sampleLabels(rest[i].items)
	}
	// Moderators work by priority, so the decided items represent the backlog only if no sample does.
	if backlog := &rest[Queued]; len(backlog.labels) == 0 {
		for _, l := range decided.labels {
			l.weight = float64(len(backlog.items)) / float64(len(decided.items))
			backlog.labels = append(backlog.labels, l)
		}
	}
	return append(rest, decided)
}

// sampleLabels weights the random samples among items by the inverse of their rates, scaled to the known number of
// items. Reviewed samples also cover those that nobody has reviewed. Samples with a moderator's decision do not: a
// report has singled them out, and they are mostly violations.
func sampleLabels(items []*Item) (labels []label) {
	var drawn, decided, reviewed float64
	for _, it := range items {
		if it.Rate == 0 {
			continue
		}
		weight := domain.QualityFullRate / float64(it.Rate)
		drawn += weight
		switch {
		case it.Decision != 0:
			decided += weight
		case it.Review != 0:
			reviewed += weight
		default:
			continue
		}
		labels = append(labels, label{it, cmp.Or(it.Review, it.Decision) == domain.Rejected, weight})
	}
	for i := range labels {
		l := &labels[i]
		l.weight *= float64(len(items)) / drawn
		if l.Decision == 0 {
			l.weight *= (drawn - decided) / reviewed
		} else if reviewed == 0 {
			l.weight *= drawn / decided
		}
	}
	return labels
}

// total estimates how many of the selected items are violations, or how many are not.
func (s *stratum) total(selected func(*Item) bool, violation bool) estimate.Interval {
	var possible, found int
	for _, it := range s.items {
		if selected(it) {
			possible++
		}
	}
	var hits, others estimate.Events
	for _, l := range s.labels {
		hits.Allow(l.weight)
		if l.violation == violation && selected(l.Item) {
			hits.Add(1, l.weight)
			found++
		} else {
			others.Add(1, l.weight)
		}
	}
	share, ok := estimate.Proportion(hits, others)
	switch {
	case s.census || possible == 0:
		return estimate.Exactly(min(found, possible))
	case !ok:
		return estimate.Interval{High: float64(possible)}
	}
	scale := func(share float64) float64 { return min(share*float64(len(s.items)), float64(possible)) }
	return estimate.Interval{Value: scale(share.Value), Low: scale(share.Low), High: scale(share.High)}
}
