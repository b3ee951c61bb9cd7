package conditions

import (
	"reflect"
	"slices"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
)

// A Test says whether a rule must match an item. It ignores the rule's expiry, its switch and all other rules.
type Test struct {
	Item  domain.TestItem `json:"item"`
	Match bool            `json:"match"`
}

// HasNewerProperties reports whether the item has a property that tests gained after tags were appended to their text.
func (t Test) HasNewerProperties() bool {
	s := &t.Item
	a := &s.Author
	released := domain.TestItem{
		Decision:       s.Decision,
		Kind:           s.Kind,
		Title:          s.Title,
		Text:           s.Text,
		Tags:           s.Tags,
		IsEdit:         s.IsEdit,
		IsReply:        s.IsReply,
		Images:         s.Images,
		Scores:         s.Scores,
		Labels:         s.Labels,
		Reports:        s.Reports,
		SimilarAuthors: s.SimilarAuthors,
		DomainAuthors:  s.DomainAuthors,
		Linked:         s.Linked,
		Model:          s.Model,
		Author: domain.TestAuthor{
			Name:            a.Name,
			Handle:          a.Handle,
			ID:              a.ID,
			AgeHours:        a.AgeHours,
			AgeUnknown:      a.AgeUnknown,
			Approved:        a.Approved,
			Rejected:        a.Rejected,
			Role:            a.Role,
			EmailVerified:   a.EmailVerified,
			EmailDomain:     a.EmailDomain,
			Attributes:      a.Attributes,
			ChallengePassed: a.ChallengePassed,
		},
	}
	hasHash := func(i domain.RuleImage) bool { return i.SHA256 != domain.RuleImageDigest{} || i.PDQ != domain.PDQ{} }
	return !reflect.DeepEqual(s, &released) || slices.ContainsFunc(s.Images, hasHash) ||
		(s.Model != nil && s.Model.Embedding != nil)
}

func validateItem(path string, s domain.TestItem) error {
	switch {
	case utf8.RuneCountInString(s.Text) > domain.MaxBody:
		return errorAt(path+".text", "has more than %d characters", domain.MaxBody)
	case utf8.RuneCountInString(s.Title) > domain.MaxTitle:
		return errorAt(path+".title", "has more than %d characters", domain.MaxTitle)
	case utf8.RuneCountInString(s.Source) > domain.MaxBody:
		return errorAt(path+".source", "has more than %d characters", domain.MaxBody)
	case s.PreviousSource != nil && utf8.RuneCountInString(*s.PreviousSource) > domain.MaxBody:
		return errorAt(path+".previousSource", "has more than %d characters", domain.MaxBody)
	case len(s.Images) > domain.MaxImages:
		return errorAt(path+".images", "has more than %d images", domain.MaxImages)
	}

	s.Decision = "" // allowed here
	if p := ruleitem.Check(&s); p != nil {
		return errorAt(path+"."+p.Path, "%s", p.Message)
	}
	return nil
}
