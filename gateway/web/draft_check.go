package web

import (
	"encoding/json"
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

// A DraftCheck is the data of a composer whose draft is checked before sending. It is nil if no marked rule applies.
type DraftCheck struct {
	// Target has the fields of the draft that are not in the form, such as the post that a comment is for.
	Target api.Draft
	// Spaces lists the options of the form's space picker that have marked rules. It is nil without a picker.
	Spaces []string
	// Notes are set when a form was returned instead of being sent.
	Notes []domain.DraftNote
}

// JSON returns what draft_notes.js needs to check the form.
func (d *DraftCheck) JSON() (string, error) {
	text, err := json.Marshal(map[string]any{"target": d.Target, "spaces": d.Spaces})
	return string(text), err
}

// Empty returns the data for another composer on the same page.
func (d *DraftCheck) Empty() *DraftCheck {
	if d == nil {
		return nil
	}
	return &DraftCheck{Target: d.Target}
}

// Has reports whether a note has an action.
func (d *DraftCheck) Has(action string) bool {
	return slices.ContainsFunc(d.Notes, func(n domain.DraftNote) bool { return n.Action == action })
}

// Assets adds what the check needs to a page's assets. They must follow attachments.js, which delays a form until its
// uploads are done.
func (d *DraftCheck) Assets(others []string) []string {
	if d == nil {
		return others
	}
	return append(others, "draft_notes.css", "draft_notes.js")
}
