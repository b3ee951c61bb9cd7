// Package conditionform is the form in which moderators edit a tree of conditions. The rule builder and the Investigate
// page both embed it, and render it with the "builder conditions" template.
//
// A [Condition] holds values as they were typed, so that an invalid form can be shown again unchanged. [Of] and
// [Condition.Node] convert from and to the stored [conditions.Node], and the round trip preserves every valid tree.
// The form keeps no state on the server: each request carries the whole tree, which [Parse] reads.
package conditionform

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// A Form is the template data that all conditions on a page share.
type Form struct {
	Query     string // keeps links in the space
	DraftPath string // where the buttons of the conditions submit the form
	Focus     string // the form field that gets the focus
	Errors    *web.FormErrors

	lists       []domain.NamedList
	categories  domain.Categories
	suggestions suggestions // nil until a leaf needs them
	call        *edge.Call
}

// New returns a form that offers the named lists and the categories of the request's space.
func New(c *edge.Call, editor domain.RuleEditor, draftPath string) (*Form, error) {
	lists, err := editor.NamedLists(c.Context(), c.Slug())
	return &Form{
		Query:      web.InSpace(c.Slug()),
		DraftPath:  draftPath,
		lists:      lists,
		categories: CategoriesIn(c, c.Slug()),
		call:       c,
	}, err
}

// CategoriesIn returns the categories of a space. Only the main forum has any, and its categories may be private.
func CategoriesIn(c *edge.Call, space string) domain.Categories {
	if space != domain.FirstSpace {
		return nil
	}
	if _, err := c.ViewerIn(space); err != nil {
		return nil
	}
	return c.Edge.Categories()
}

// A conditionView gives the template of one condition access to the form.
type conditionView struct {
	*Condition
	Editor *Form
}

// View pairs a condition with the form.
func (f *Form) View(c *Condition) conditionView { return conditionView{c, f} }

// Fault returns what is wrong with one of the condition's form fields.
func (v conditionView) Fault(part string) string { return v.Editor.Errors.Of(v.Name(part)) }

// Modes returns the ways in which a group can combine its conditions.
func (conditionView) Modes() []string { return []string{ModeAll, ModeAny, ModeNone, ModeNotAll} }

// Units returns the units of an account's age.
func (conditionView) Units() []string { return []string{"minutes", "hours", "days"} }

// Hint returns the placeholder of the leaf's text field.
func (v conditionView) Hint() string {
	switch v.Field.Name {
	case conditions.FieldType:
		return "Types, such as listing, profile"
	case conditions.FieldStaffTags, conditions.FieldTopicTags:
		return "Tags, separated by commas"
	case conditions.FieldAuthorLabels:
		return "Labels, separated by commas"
	}

	switch v.Op.Value {
	case conditions.Domains:
		return "Domains, separated by commas"
	case conditions.Identifiers:
		return "Handles or IDs, separated by commas"
	case conditions.TopicIDs:
		return "Links to topics or their IDs, separated by commas"
	case conditions.HashLists:
		return "Names of image lists, separated by commas"
	case conditions.Patterns:
		return "One expression per line"
	case conditions.Languages:
		return "Language codes, such as en, de"
	}
	return "Words, separated by commas"
}

// fieldHelp explains the fields whose labels do not say enough.
var fieldHelp = map[string]string{
	conditions.FieldSource:         "This includes Markdown, HTML and quotes.",
	conditions.FieldAddedLines:     "These are the lines that an edit adds or changes. In new content, all lines count.",
	conditions.FieldPreviousSource: "Only edits can match this condition.",
	conditions.FieldStaffTags:      "Rules see a moderator's tag the next time the post is reported or edited.",
	conditions.FieldType: "Your app sends the type through the Moderation API. " +
		"This condition also lets the rule run on events.",
	conditions.FieldItemAttribute: "Your app sends attributes through the Moderation API. " +
		"An item without this one does not match.",
	conditions.FieldAuthorLabels: "Moderators and rules give authors these labels.",
	conditions.FieldCategory:     "A comment has the category of its topic.",
	conditions.FieldTopicTags:    "For a comment, only the published tags of its topic count.",
}

// Help returns a sentence or two about the leaf's field, or "".
func (v conditionView) Help() string {
	if v.Field.Name == conditions.FieldCategory && len(v.Editor.categories) == 0 {
		return "This site has no categories yet. Create one first, or remove this condition."
	}
	return fieldHelp[v.Field.Name]
}

// An Option is a checkbox.
type Option struct {
	Value   string
	Label   string
	Checked bool
}

// Options returns a checkbox for each value that is offered or checked, without duplicates.
func Options(offered, checked []string) (all []Option) {
	index := map[string]int{}
	for i, value := range slices.Concat(offered, checked) {
		if _, seen := index[value]; !seen {
			index[value], all = len(all), append(all, Option{Value: value, Label: value})
		}
		all[index[value]].Checked = i >= len(offered)
	}
	return all
}

// Options returns the choices, the categories or the named lists that the leaf can pick from.
func (v conditionView) Options() []Option {
	if v.Op.Value == conditions.Categories {
		return v.categoryOptions()
	}

	names := slices.Clone(v.Field.Choices)
	for _, l := range v.Editor.lists {
		if (v.Op.Value == conditions.WordList && l.Kind == domain.ListWords) ||
			(v.Op.Value == conditions.DomainList && l.Kind == domain.ListDomains) {
			names = append(names, l.Name)
		}
	}
	return Options(names, v.Picked)
}

func (v conditionView) categoryOptions() []Option {
	var slugs []string
	for _, category := range v.Editor.categories {
		slugs = append(slugs, category.Slug)
	}

	options := Options(slugs, v.Picked)
	for i := range options {
		options[i].Label = categoryName(v.Editor.categories, options[i].Value)
	}
	return options
}

// FieldGroups returns the fields that the leaf can choose from, by heading.
func (v conditionView) FieldGroups() (groups [][]conditions.Field) {
	for _, f := range conditions.Fields() {
		if f.Name != v.Field.Name && !v.Editor.offers(f.Name) {
			continue
		}
		if len(groups) == 0 || groups[len(groups)-1][0].Group != f.Group {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], f)
	}
	return groups
}

// offers reports whether a field can match in the form's space.
func (f *Form) offers(field string) bool {
	if field == conditions.FieldCategory && len(f.categories) == 0 {
		return false
	}
	ofForum := strings.HasPrefix(field, "topic.") || field == conditions.FieldStaffTags ||
		(field == conditions.FieldOrigin && f.call.Edge.ServerPurpose() == domain.PurposeComments)
	return !ofForum || f.call.Edge.HasForum(f.call.Context())
}
