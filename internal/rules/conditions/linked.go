package conditions

import (
	"slices"
	"strings"

	"ticketing/domain"
)

// The fields that are known only for newcomers.
const (
	FieldMailboxBanned      = "linked.mailboxBanned"
	FieldNetworkBanned      = "linked.networkBanned"
	FieldKeyBanned          = "linked.keyBanned"
	FieldNetworkNewcomers   = "linked.networkNewcomers"
	FieldNetworkEstablished = "linked.networkEstablished"
	FieldChallengePassed    = "author.challengePassed"
)

func linkCount(name, label string) Field {
	return Field{Name: name, Label: label, Operators: numberOps, Max: domain.MaxLinkCount, Whole: true}
}

func isLinkCount(field string) bool { return strings.HasPrefix(field, "linked.") }

// IsAboutNewcomer reports whether [NewcomerValue] has a field's value.
func IsAboutNewcomer(field string) bool { return isLinkCount(field) || field == FieldChallengePassed }

// NewcomerValue returns the value of a field, with 1 for true, or -1 if it is unknown.
func NewcomerValue(field string, s *domain.Signals) int {
	if s == nil {
		return -1
	}
	switch l := &s.Links; {
	case field == FieldChallengePassed:
		return int(s.Challenge) - 1
	case field == FieldMailboxBanned && l.Counted:
		return int(l.MailboxBanned)
	case field == FieldKeyBanned && l.Counted:
		return int(l.KeyBanned)
	case field == FieldNetworkBanned && l.Household:
		return int(l.NetworkBanned)
	case field == FieldNetworkNewcomers && l.NetworkKnown:
		return int(l.NetworkNewcomers)
	case field == FieldNetworkEstablished && l.NetworkKnown:
		return int(l.NetworkEstablished)
	}
	return -1
}

// LinkCountsOf returns the known counts of linked authors, by the names of their fields without the prefix.
func LinkCountsOf(s *domain.Signals) map[string]int {
	counts := map[string]int{}
	for _, f := range catalog {
		if name, ok := strings.CutPrefix(f.Name, "linked."); ok && NewcomerValue(f.Name, s) >= 0 {
			counts[name] = NewcomerValue(f.Name, s)
		}
	}
	return counts
}

func (r *Rule) usesLinkCounts() bool {
	return slices.ContainsFunc(catalog, func(f Field) bool { return isLinkCount(f.Name) && r.Uses(f.Name) })
}
