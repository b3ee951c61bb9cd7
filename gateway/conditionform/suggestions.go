package conditionform

import (
	"maps"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/conditions"
)

// Types and attributes are taken from the external items among the latest decisions.
const (
	suggestionDecisions = 100
	suggestionItems     = 20
	maxSuggestions      = 12 // for one field
)

// suggestions are the names that a space uses, by the field that tests them: item types, author labels and the names of
// attributes. Any other name can still be typed, so a failed read only leaves them incomplete.
type suggestions map[string][]string

func (s suggestions) add(field string, names ...string) {
	for _, name := range names {
		if name != "" && len(s[field]) < maxSuggestions && !slices.Contains(s[field], name) {
			s[field] = append(s[field], name)
		}
	}
}

func (s suggestions) addRules(rules []conditions.Rule) {
	for _, r := range rules {
		if r.LabelAuthor != nil {
			s.add(conditions.FieldAuthorLabels, r.LabelAuthor.Name)
		}
		for _, leaf := range r.When.Leaves("") {
			switch f, param, _ := conditions.FieldOf(leaf.Field); f.Name {
			case conditions.FieldAttribute, conditions.FieldItemAttribute:
				s.add(f.Name, param)
			case conditions.FieldType, conditions.FieldAuthorLabels:
				s.add(f.Name, leaf.Strings()...)
			}
		}
	}
}

// AuthorLabelsOf returns some of the author labels that rules set or test.
func AuthorLabelsOf(rules []conditions.Rule) []string {
	s := suggestions{}
	s.addRules(rules)
	return s[conditions.FieldAuthorLabels]
}

func (s suggestions) addRecentItems(c *edge.Call) {
	moderation := c.Edge.Services.Moderation
	log, _ := moderation.DecisionLog(c.Context(), domain.DecisionFilter{Space: c.Slug()},
		domain.Page{Limit: suggestionDecisions})
	external := slices.DeleteFunc(log.Decisions, func(d domain.Decision) bool { return d.Kind != domain.KindText })

	for _, d := range external[:min(len(external), suggestionItems)] {
		item, err := moderation.Seen(c.Context(), d.ID)
		if err != nil || (c.Space != nil && item.Space != c.Slug()) {
			continue
		}

		signals := item.EnsureSignals()
		s.add(conditions.FieldType, item.Type)
		s.add(conditions.FieldItemAttribute, slices.Sorted(maps.Keys(signals.ItemAttributes))...)
		s.add(conditions.FieldAttribute, slices.Sorted(maps.Keys(signals.Attributes))...)
	}
}

func (s suggestions) addLabelsInForce(c *edge.Call) {
	service := c.Edge.Services.AuthorLabels

	filter := domain.AuthorLabelFilter{At: c.At, Space: c.Slug(), AllSpaces: c.Space == nil}
	page, _ := service.AuthorLabels(c.Context(), filter, domain.Page{Limit: domain.MaxLimit})
	for _, label := range page.Labels {
		s.add(conditions.FieldAuthorLabels, label.Name)
	}
}

// suggested returns the names in use for a field. It reads them once per request, and only if a field has any.
func (f *Form) suggested(field string) []string {
	if !slices.Contains([]string{conditions.FieldType, conditions.FieldAuthorLabels, conditions.FieldAttribute,
		conditions.FieldItemAttribute}, field) {
		return nil
	}

	if f.suggestions == nil {
		c := f.call
		f.suggestions = suggestions{}
		stored, _ := c.Edge.Services.RuleEditor.Conditions(c.Context(), c.Slug())
		if config, err := conditions.Decode(stored.Config); err == nil {
			f.suggestions.addRules(config.Rules)
		}
		f.suggestions.addRecentItems(c)
		f.suggestions.addLabelsInForce(c)
	}
	return slices.Sorted(slices.Values(f.suggestions[field]))
}

// SuggestedParams returns names for the leaf's parameter.
func (v conditionView) SuggestedParams() []string {
	if v.Field.Name == conditions.FieldLabelScore {
		return v.learnedLabels()
	}
	return v.Editor.suggested(v.Field.Name)
}

// SuggestedValues returns the item types or author labels that are in use, if the leaf tests them.
func (v conditionView) SuggestedValues() []string {
	if v.Field.Param != "" {
		return nil
	}
	return v.Editor.suggested(v.Field.Name)
}

// learnedLabels returns the policies whose learned models are on.
func (v conditionView) learnedLabels() (labels []string) {
	c := v.Editor.call

	all, _ := c.Edge.Services.Learning.LearningOverview(c.Context(), c.Slug())
	for _, l := range all {
		if l.Active != nil {
			labels = append(labels, l.Policy)
		}
	}
	return labels
}
