package builder

import "ticketing/internal/rules/conditions"

// countsAppendedText reports whether a saved rule's conditions about length, equality or anchors also read the tags and
// link targets that the server appends to the body. The list and the editor offer to correct such a rule.
func countsAppendedText(r *conditions.Rule) bool { return r.DependsOnBody() && !r.ReadsBody() }

// bodyOnly returns [conditions.Rule.BodyOnly] for the draft. stored may be nil.
//
// The result is explicit wherever it matters. The server's default goes by a rule's name and condition, so it could
// differ between the preview and the save, or change when the rule is renamed.
func (d *draft) bodyOnly(stored *conditions.Rule) *bool {
	r := conditions.Rule{When: d.When.Node()}
	switch {
	case !r.DependsOnBody() && stored != nil:
		return stored.BodyOnly
	case !r.DependsOnBody():
		return nil
	case d.CorrectsBody || stored == nil:
		return new(true)
	case stored.BodyOnly != nil:
		return stored.BodyOnly
	}
	return new(!stored.DependsOnBody())
}

// OffersBody reports whether the editor offers the correction for a rule that counts appended text.
func (v *editorView) OffersBody() bool {
	bodyOnly := v.bodyOnly(v.set.find(v.Original))
	return countsAppendedText(&conditions.Rule{When: v.When.Node(), BodyOnly: bodyOnly})
}
