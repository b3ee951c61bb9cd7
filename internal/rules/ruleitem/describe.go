package ruleitem

import (
	"cmp"
	"strings"

	"ticketing/domain"
)

// Describe is the inverse of [Build]: it returns a test item in which rules read the same as in a real item. The result
// has all of the item's personal data, and shares its maps.
func Describe(item *domain.Item) domain.TestItem {
	s := cmp.Or(item.Signals, &domain.Signals{})
	tags := item.CurrentTags()
	t := domain.TestItem{
		Title:          item.Title,
		Tags:           tags.All,
		StaffTags:      tags.ByStaff,
		PreviousSource: s.PreviousSource,
		IsReply:        !item.Parent.IsZero(),
		Locale:         item.Locale,
		Type:           item.Type,
		Attributes:     s.ItemAttributes,
		Images:         domain.RuleImagesOf(s.Images),
		Author:         describeAuthor(item, s),
		Reports:        s.Reports,
		SimilarAuthors: s.SimilarAuthors,
		DomainAuthors:  s.DomainAuthors,
		OnTopicLink:    s.OnTopicLink,
		Linked:         describeLinks(s.Links),
		Model:          describeAnswer(s.Model),
		At:             item.At.UTC(),
		IDs:            domain.TestIDs{Item: item.ID, Post: item.Post, Parent: item.Parent, Author: item.Author.ID},
	}
	t.UnfamiliarScript = s.UnfamiliarScript
	t.UnfamiliarTopic = s.UnfamiliarTopic
	if s.NewDomains != nil && *s.NewDomains != *cmp.Or(DomainsOnNewSite(item), new(uint32)) {
		t.NewDomains = s.NewDomains
	}
	t.Moderator = t.Author.Role == roleOperator && item.Roles.Has(domain.RoleModerator)

	if item.Kind == domain.KindPost {
		t.Kind = item.Kind.String()
	}
	if item.RuleRevision() > 1 {
		t.Rev = uint32(item.RuleRevision())
	}
	if origin := OriginOf(item); origin != OriginForum {
		t.Origin = origin
	}
	describeTopic(&t, item)
	return withText(t, item)
}

// withText adds the text as it was typed, if converting that gives what the rules read. Evidence does not record the
// format, so each is tried. Otherwise, as for a comment with verified quotes, it adds the converted text.
func withText(t domain.TestItem, item *domain.Item) domain.TestItem {
	source, _ := item.TypedSource()
	source = cmp.Or(source, item.Body())

	typed := t
	typed.Text = source
	if domain.NewImages(item.Images()).AltText() != "" {
		for _, image := range item.Images() {
			typed.AltTexts = append(typed.AltTexts, image.Alt)
		}
	}

	markup := formatMarkdown
	websites := []string{""}
	if t.Origin == OriginAPI {
		markup = formatHTML
		websites = append(websites, item.Text[strings.LastIndexByte(item.Text, '\n')+1:])
	}
	for _, typed.Author.URL = range websites {
		for _, typed.Format = range []string{"", markup} {
			built := buildOne(&typed)
			if built.Text == item.Text && built.Body() == item.Body() && checkText(&typed) == nil {
				return typed
			}
		}
	}

	t.Text = item.Text
	t.Body = new(item.Body())
	t.Source = item.Source
	return t
}

func describeAuthor(item *domain.Item, s *domain.Signals) domain.TestAuthor {
	counts := item.RuleCounts()
	a := domain.TestAuthor{
		Name:          item.Author.Name,
		Handle:        s.Handle,
		ID:            item.ExternalAuthor,
		AgeUnknown:    !item.AuthorAgeKnown(),
		Approved:      counts.Approved,
		Rejected:      counts.Rejected,
		Held:          counts.Held,
		Reports:       counts.Reports,
		EmailVerified: s.EmailVerified,
		EmailDomain:   s.EmailDomain,
		Attributes:    s.Attributes,
		Labels:        s.AuthorLabels,
		OnProbation:   s.OnProbation,
		Vouched:       s.Vouched,
	}
	if !a.AgeUnknown {
		a.AgeHours = min(float64(max(item.AuthorAge, 0))/millisPerHour, maxAgeHours)
	}
	if s.Challenge != 0 {
		a.ChallengePassed = new(s.Challenge == domain.Yes)
	}

	switch {
	case item.Roles.Has(domain.RoleOperator):
		a.Role = roleOperator
	case item.Roles.Has(domain.RoleModerator):
		a.Role = roleModerator
	}
	return a
}

func describeLinks(l domain.LinkCounts) *domain.TestLinks {
	if !l.Counted {
		return nil
	}

	t := &domain.TestLinks{MailboxBanned: l.MailboxBanned, KeyBanned: l.KeyBanned}
	if l.Household {
		t.NetworkBanned = &l.NetworkBanned
	}
	if l.NetworkKnown {
		t.NetworkNewcomers = &l.NetworkNewcomers
		t.NetworkEstablished = &l.NetworkEstablished
	}
	return t
}
