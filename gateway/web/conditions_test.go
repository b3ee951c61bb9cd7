package web

import "ticketing/internal/rules/conditions"

// addConditions adds the labels of the catalog from which the rule builder composes its sentences.
func (all *heard) addConditions() {
	var labels []string
	for _, f := range conditions.Fields() {
		labels = append(append(labels, f.Group, f.Label, f.Yes, f.No), f.Choices...)
		for _, op := range f.Operators {
			labels = append(labels, op.Label)
		}
	}
	for _, p := range conditions.Placeholders() {
		labels = append(labels, p.Label)
	}
	for _, label := range labels {
		if label != "" {
			all.add("internal/rules/conditions/catalog.go", label)
		}
	}
}
