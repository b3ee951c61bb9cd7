package conditions

import (
	"cmp"
	"maps"
	"slices"
	"unicode/utf8"

	"ticketing/domain"
)

// copyDeclared copies those fields of package rulefield from an item that a rule reads.
func (s *Sample) copyDeclared(r *Rule, item *domain.Item) {
	signals := cmp.Or(item.Signals, &domain.Signals{})
	if r.ReadsBody() && item.Body() != item.Text {
		s.Body = new(item.Body())
	}
	if source, _ := item.TypedSource(); source != s.body() && (r.Uses(FieldSource) || r.Uses(FieldAddedLines)) {
		s.Source = source
	}
	if r.Uses(FieldPreviousSource) || r.Uses(FieldAddedLines) {
		s.PreviousSource = signals.PreviousSource
	}
	if r.Uses(FieldType) {
		s.Type = item.Type
	}
	if r.Uses(FieldStaffTags) {
		s.StaffTags = item.CurrentTags().ByStaff
	}
	if r.Uses(FieldItemAttribute) {
		s.Attributes = maps.Clone(signals.ItemAttributes)
	}
	if r.Uses(FieldAuthorLabels) {
		s.Author.Labels = slices.Clone(signals.AuthorLabels)
	}
}

func (s *Sample) body() string { return *cmp.Or(s.Body, &s.Text) }

// setDeclared gives an item the sample's fields of package rulefield.
func (s *Sample) setDeclared(item *domain.Item) {
	item.SetBody(s.body(), cmp.Or(s.Source, s.body()))
	item.Type = s.Type
	item.Event = s.Type != "" && s.Title == "" && s.Text == "" && len(s.Images) == 0
	item.Signals.ItemAttributes = s.Attributes
	item.Signals.AuthorLabels = s.Author.Labels

	if s.PreviousSource != nil {
		item.Rev = 2
		item.Signals.PreviousSource = s.PreviousSource
	}
	if s.StaffTags != "" {
		item.Signals.Tags = &domain.PostTags{All: s.Tags.WithChange("", s.StaffTags), ByStaff: s.StaffTags}
	}
}

func (s *Sample) needsFormat9() bool {
	return s.Origin != "" || s.Body != nil || s.Source != "" || s.PreviousSource != nil || s.Type != "" ||
		s.StaffTags != "" || len(s.Attributes) > 0 || len(s.Author.Labels) > 0
}

func (s *Sample) validateDeclared(path string) error {
	switch {
	case len(s.body()) > len(s.Text) || s.Text[:len(s.body())] != s.body():
		return errorAt(path+".body", "must be the start of the text")
	case utf8.RuneCountInString(s.Source) > domain.MaxBody:
		return errorAt(path+".source", "has more than %d characters", domain.MaxBody)
	case s.PreviousSource != nil && utf8.RuneCountInString(*s.PreviousSource) > domain.MaxBody:
		return errorAt(path+".previousSource", "has more than %d characters", domain.MaxBody)
	case s.StaffTags.Check(domain.Format8) != nil:
		return errorAt(path+".staffTags", "must be up to %d tags as a post has them", domain.MaxTags)
	}
	return nil
}
