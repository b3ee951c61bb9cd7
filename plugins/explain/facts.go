package explain

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"ticketing/domain"
)

// The values of an established author. The search looks for the least values that pass below these.
const (
	oldAccount   = 10 * 365 * 24 * 60 // minutes
	manyApproved = 1_000
)

// neutralDomain replaces the domain of a link or an email address.
const neutralDomain = "example.com"

// factsOf returns the edits that make a fact about an item or its author more favorable. The order is that in which
// they are preferred as the cause.
func factsOf(item *domain.Item) (all []edit) {
	add := func(applies bool, kind domain.ChangeKind, set func(*domain.Variant)) {
		if applies {
			all = append(all, edit{Change: domain.Change{Kind: kind}, set: set})
		}
	}
	signals := cmp.Or(item.Signals, &domain.Signals{})
	counts := item.Counts
	add(true, domain.ChangeHistory, func(v *domain.Variant) { v.NoHistory = true })
	add(signals.Model != nil, domain.ChangeModel, func(v *domain.Variant) { v.Signals.Model = nil })
	add(signals.Reports > 0, domain.ChangeReports, func(v *domain.Variant) { v.Signals.Reports = 0 })
	add(signals.SimilarAuthors+signals.DomainAuthors > 0, domain.ChangeRaid, func(v *domain.Variant) {
		v.Signals.SimilarAuthors = 0
		v.Signals.DomainAuthors = 0
	})
	unlinked := domain.LinkCounts{
		Counted:            signals.Links.Counted,
		Household:          signals.Links.Household,
		NetworkKnown:       signals.Links.NetworkKnown,
		NetworkEstablished: signals.Links.NetworkEstablished,
	}
	add(signals.Links != unlinked, domain.ChangeLinked, func(v *domain.Variant) { v.Signals.Links = unlinked })
	add(signals.Challenge == domain.No, domain.ChangeChallenge, func(v *domain.Variant) {
		v.Signals.Challenge = domain.Yes
	})
	for _, name := range signals.AuthorLabels {
		all = append(all, withoutLabel(name))
	}
	add(item.RuleRevision() > 1, domain.ChangeEdit, func(v *domain.Variant) { v.Rev, v.FromZero = 1, false })
	if item.AuthorAgeKnown() && item.AuthorAge < oldAccount*time.Minute.Milliseconds() {
		all = append(all, olderThan(oldAccount))
	}
	if counts.Approved < manyApproved {
		all = append(all, approved(manyApproved))
	}
	add(counts != domain.Counts{Approved: counts.Approved}, domain.ChangeRecord, func(v *domain.Variant) {
		v.Counts = domain.Counts{Approved: v.Counts.Approved}
	})
	verified := true
	add(signals.EmailVerified != nil && !*signals.EmailVerified, domain.ChangeEmailVerified, func(v *domain.Variant) {
		v.Signals.EmailVerified = &verified
	})
	add(signals.EmailDomain != "", domain.ChangeEmailDomain, func(v *domain.Variant) {
		v.Signals.EmailDomain = neutralDomain
	})
	add(item.Author.Name+signals.Handle != "", domain.ChangeName, rename)
	add(true, domain.ChangeAuthor, replaceAuthor)
	for _, name := range slices.Sorted(maps.Keys(signals.Attributes)) {
		all = append(all, edit{
			Change: domain.Change{Kind: domain.ChangeAttribute, Text: name},
			set: func(v *domain.Variant) {
				v.Signals.Attributes = maps.Clone(v.Signals.Attributes)
				delete(v.Signals.Attributes, name)
			},
		})
	}
	return all
}

func withoutLabel(name string) edit {
	return edit{
		Change: domain.Change{Kind: domain.ChangeLabel, Text: name},
		set: func(v *domain.Variant) {
			labels := slices.Clone(v.Signals.AuthorLabels)
			v.Signals.AuthorLabels = slices.DeleteFunc(labels, func(other string) bool { return other == name })
		},
	}
}

func rename(v *domain.Variant) {
	v.Author.Name = "Member"
	if v.Signals != nil && v.Signals.Handle != "" {
		v.Signals.Handle = "member"
	}
}

// replaceAuthor keeps the slot and the time in the ID, which tells whether the account's age is known.
func replaceAuthor(v *domain.Variant) {
	v.Author.ID[len(v.Author.ID)-1]++
	if v.ExternalAuthor != "" {
		v.ExternalAuthor = v.Author.ID.String()
	}
}

func olderThan(minutes int64) edit {
	return edit{
		Change: domain.Change{Kind: domain.ChangeAge, Value: minutes},
		set: func(v *domain.Variant) {
			age := minutes*time.Minute.Milliseconds() + 1
			if v.Signals != nil && age-v.AuthorAge >= domain.ProbationPeriod.Milliseconds() {
				v.Signals.OnProbation = false
			}
			v.AuthorAge = age
		},
	}
}

func approved(n int64) edit {
	return edit{
		Change: domain.Change{Kind: domain.ChangeApproved, Value: n},
		set:    func(v *domain.Variant) { v.Counts.Approved = uint32(n) },
	}
}

// least bisects for the lowest value of a numeric fact that passes together with the other edits. e must pass.
func (s *search) least(e edit, others []edit) edit {
	var fails int64
	var with func(int64) edit
	switch e.Kind {
	case domain.ChangeAge:
		fails = s.Item.AuthorAge / time.Minute.Milliseconds()
		with = olderThan
	case domain.ChangeApproved:
		fails = int64(s.Item.RuleCounts().Approved)
		with = approved
	default:
		return e
	}
	for e.Value-fails > 1 {
		if middle := with((fails + e.Value) / 2); s.try(append(others, middle)...).passes {
			e = middle
		} else {
			fails = middle.Value
		}
	}
	return e
}
