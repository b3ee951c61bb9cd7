package conditions

import (
	"cmp"
	"slices"
	"strings"

	"ticketing/domain"
)

// Exempts reports whether r, if it matches, exempts content from another rule. Only a rule that names a pre-moderation
// rule exempts from it, because the owner expects to see all content.
func (r *Rule) Exempts(other *Rule) bool {
	if r.Action != Allow || other.Action == Allow {
		return false
	}
	if len(r.Exempt) > 0 || other.Action == Premoderate {
		return slices.Contains(r.Exempt, other.Name)
	}
	return other.Priority <= r.Priority
}

// MessageFor returns the rule's message with its placeholders replaced, shortened to [MaxMessage] bytes. entry is the
// listed word or domain that matched, or "".
func (r *Rule) MessageFor(kind domain.ItemKind, entry string) string {
	replacer := strings.NewReplacer("{{kind}}", kind.String(), "{{rule}}", r.Name, "{{match}}", cmp.Or(entry, "…"))
	text := domain.Item{Text: replacer.Replace(r.Message)}
	return text.Excerpt(MaxMessage)
}

// checkEffects validates what a rule does about the author.
func checkEffects(path string, r *Rule) error {
	if r.Action == Notify && strings.TrimSpace(r.Message) == "" {
		return errorAt(path+".message", "a rule that tells the author needs a message")
	}

	if r.Action == Notify && r.Uses(FieldReports) {
		return errorAt(path+".when", "a rule that tells the author cannot test reports, because a report sends no message")
	}

	l := r.LabelAuthor
	switch {
	case l == nil:
		return nil
	case !domain.ValidAuthorLabel(l.Name):
		return errorAt(path+".labelAuthor.name", "%s", authorLabelProblem(l.Name))
	case l.Days < 1 || l.Days > domain.MaxRuleLabelDays:
		return errorAt(path+".labelAuthor.days", "must be from 1 to %d", domain.MaxRuleLabelDays)
	case r.When.requiresLabel(l.Name, true):
		return errorAt(path+".labelAuthor.name", "the rule tests the label %q, so setting it could renew it forever; "+
			"set another label", l.Name)
	}
	return nil
}

// requiresLabel reports whether having an author label can make the node true, or false if positive is not set. A rule
// may test that the author lacks the label that it sets.
func (n *Node) requiresLabel(name string, positive bool) bool {
	if n.IsLeaf() {
		return positive && n.Field == FieldAuthorLabels && slices.Contains(n.Strings(), name)
	}
	for _, child := range n.children("") {
		if child.requiresLabel(name, positive == (n.Not == nil)) {
			return true
		}
	}
	return false
}

func authorLabelProblem(name string) string {
	if name == "" {
		return "the label needs a name"
	}
	return "an author label has up to 40 lowercase letters, digits, hyphens and underscores, such as \"watch\""
}
