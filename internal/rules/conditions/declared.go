package conditions

import (
	"slices"

	"ticketing/internal/rules/rulefield"
)

// The names of the fields that package rulefield declares.
const (
	FieldSource         = "source"
	FieldPreviousSource = "previousSource"
	FieldAddedLines     = "addedLines"
	FieldType           = "type"
	FieldStaffTags      = "staffTags"
	FieldItemAttribute  = "attributes."
	FieldAuthorLabels   = "author.labels"
)

// The names of the fields that depend on a site's history.
const (
	FieldTopicAge   = "topic.ageHours"
	FieldNewDomains = "links.newDomains"
)

// declared returns the catalog's entry for a field of package rulefield. Its operators follow from its shape.
func declared(id rulefield.ID) Field {
	spec := rulefield.ByID(id)
	f := Field{Name: spec.Condition, Label: spec.Label}
	switch {
	case id == rulefield.Type:
		f.Operators = []Operator{{OpEquals, "is exactly", Words, false}, {OpStartsWith, "starts with", Words, false}}
	case id == rulefield.Category:
		f.Operators = is(Categories)
	case id == rulefield.TopicID:
		f.Operators = []Operator{{OpEquals, "is exactly", TopicIDs, false}}
	case id == rulefield.TopicByAuthor:
		f.Operators = is(Boolean)
		f.Yes = "The author started the topic"
		f.No = "Someone else started the topic"
	case id == rulefield.TopicAgeHours:
		f.Operators = rangeOps
		f.Unit = "hours"
		f.Max = maxCount
	case id == rulefield.NewDomains:
		f = count(f.Name, f.Label, "")
	case spec.Shape == rulefield.List:
		f.Operators = includes(Labels)
	case spec.Shape == rulefield.Map:
		f.Param = "attribute"
		f.Operators = slices.Concat(textOps, numberOps)
	default:
		f.Operators = textOps
	}
	return f
}

// usesDeclared reports whether a rule reads a field of package rulefield for which is returns true.
func (r *Rule) usesDeclared(is func(*rulefield.Field) bool) bool {
	return slices.ContainsFunc(rulefield.All(), func(f rulefield.Field) bool {
		return f.Condition != "" && is(&f) && r.Uses(f.Condition)
	})
}

// DeclaredFields returns the fields of package rulefield that the enabled rules read.
func (c *Config) DeclaredFields() rulefield.Set {
	return rulefield.Select(func(f *rulefield.Field) bool { return f.Condition != "" && c.Uses(f.Condition) })
}
