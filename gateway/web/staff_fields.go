package web

import (
	"cmp"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/words"
)

// StaffFields is the data of the template "stafffields", which shows every public field of a revision or a profile.
type StaffFields struct {
	Fields  []StaffField // without the empty ones, and without the images
	Images  []StaffImage
	Website []Piece // of an external author
}

// A StaffField is a public field whose values are split at the matches of rules.
type StaffField struct {
	domain.PublicField
	Marked [][]Piece
}

// IsShort reports whether the fields leave room below them on a phone's first screen.
func (f StaffFields) IsShort() bool {
	const (
		lineBytes = 40
		maxLines  = 8
	)
	size := 0
	for _, field := range f.Fields {
		for _, piece := range slices.Concat(field.Marked...) {
			size += len(piece.Text) + lineBytes*strings.Count(piece.Text, "\n")
		}
	}
	return len(f.Images) == 0 && size <= maxLines*lineBytes
}

// NewStaffFields prepares fields for a staff page. Their text must not be Markdown.
func NewStaffFields(space string, f domain.PublicFields, by ...*words.Marker) StaffFields {
	out := StaffFields{Images: StaffImages(space, f.Images.All())}
	for i := range out.Images {
		out.Images[i].MarkedAlt = Marked(out.Images[i].Alt, by...)
	}
	for _, field := range domain.AllPublicFields() {
		shown := StaffField{PublicField: field}
		mark := Marked
		if field.Name == domain.FieldTags {
			mark = markedTag
		}
		for _, value := range field.Values(f) {
			shown.Marked = append(shown.Marked, mark(value, by...))
		}
		if len(shown.Marked) > 0 && field.Name != domain.FieldImages {
			out.Fields = append(out.Fields, shown)
		}
	}
	return out
}

// shortStaffFields is [NewStaffFields] for lists, which show only the beginning of the text.
func shortStaffFields(space string, f domain.PublicFields) StaffFields {
	f.Text = Excerpt(f.Text)
	return NewStaffFields(space, f)
}

// markedTag marks the matches in both spellings that rules read: with hyphens, and with spaces.
func markedTag(tag string, by ...*words.Marker) []Piece {
	places := append(words.Places(tag, by...), words.Places(strings.ReplaceAll(tag, "-", " "), by...)...)
	slices.SortFunc(places, func(a, b words.Place) int { return cmp.Or(a.From-b.From, b.To-a.To) })
	return SplitAt(tag, places)
}

// A ProfileReview is the data of the template "profilereview", which shows a user's profile to a moderator.
type ProfileReview struct {
	StaffFields
	User      domain.ID
	CanRemove bool
	Back      string // the page to return to
}

// ProfileReviewOf returns nil if the user has written nothing on their profile.
func ProfileReviewOf(c *edge.Call, u *domain.User, back string) *ProfileReview {
	fields := u.PublicFields()
	if len(fields.Values()) == 0 {
		return nil
	}
	roles := c.Self().Roles
	manages := roles.Has(domain.RoleOperator) || (roles.Moderates() && !u.Roles.Moderates())
	return &ProfileReview{NewStaffFields(domain.FirstSpace, fields), u.ID, manages, back}
}
