package conditions

import (
	"cmp"
	"slices"
	"strings"

	"ticketing/domain"
)

// staffFields are the fields whose values authors must not learn by probing a rule, apart from the link counts.
var staffFields = [...]string{FieldLabels, FieldScore, FieldLabelScore, FieldModelVerdict, FieldModelScore,
	FieldModelLabelScore, FieldReports, FieldSimilarAuthors, FieldDomainAuthors, FieldImageLists, FieldImageExactLists,
	FieldImageDistance, FieldAuthorLabels}

// checkBeforeSending refuses the mark on a rule that has nothing to tell an author, or that would tell too much.
func checkBeforeSending(path string, r *Rule) error {
	if !r.BeforeSending {
		return nil
	}

	path += ".beforeSending"
	if r.Action == Allow || r.Action == Premoderate {
		return errorAt(path, "a rule with this action has no message to show before sending")
	}
	if (r.Action == Flag || r.Action == Review) && strings.TrimSpace(r.Message) == "" {
		return errorAt(path, "a rule that publishes needs a message to show before sending")
	}
	for _, leaf := range r.When.Leaves("") {
		if f, _, _ := FieldOf(leaf.Field); isLinkCount(f.Name) || slices.Contains(staffFields[:], f.Name) {
			return errorAt(path, "a rule that tests %q cannot be shown before sending, because only staff may know "+
				"that", f.Label)
		}
	}
	return nil
}

// SpeaksBeforeSending reports whether an enabled rule has the mark.
func (c *Config) SpeaksBeforeSending() bool {
	return slices.ContainsFunc(c.Rules, func(r Rule) bool { return r.BeforeSending && !r.Disabled })
}

// DraftNote returns what a matching rule tells the author of a draft. The arguments are those of [Rule.MessageFor].
func (r *Rule) DraftNote(kind domain.ItemKind, entry string) domain.DraftNote {
	usual := "A moderator will check it first."
	if r.Action == Reject {
		usual = "It is not allowed here."
	}
	return domain.DraftNote{
		Message:  cmp.Or(r.MessageFor(kind, entry), usual),
		Action:   string(cmp.Or(r.Action, Hold)),
		Markdown: true,
	}
}
