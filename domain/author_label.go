package domain

import (
	"context"
	"time"
)

const (
	// MaxAuthorLabelDays is the longest term of a moderator's label, unless the label has no end.
	MaxAuthorLabelDays = 3_650
	// LabelRemovalDays is how long rules cannot add a label that a moderator has removed.
	LabelRemovalDays = 30
)

// An AuthorLabel marks an account or an external author in one space. Rules can test it, and only moderators see it. It
// is stored in the author's moderation shard.
type AuthorLabel struct {
	Author     ID        `cbor:"1,keyasint,omitzero"`
	ExternalID string    `cbor:"2,keyasint,omitempty"`
	Space      string    `cbor:"3,keyasint,omitempty"`
	Name       string    `cbor:"4,keyasint"`
	CreatedAt  time.Time `cbor:"5,keyasint"`
	ExpiresAt  time.Time `cbor:"6,keyasint,omitzero"` // zero if the label has no end
	// By is the moderator who set or removed the label.
	By ID `cbor:"7,keyasint,omitzero"`
	// Rule is the plugin that set the label, and Match its named rule, if it has any.
	Rule  string `cbor:"8,keyasint,omitempty"`
	Match string `cbor:"9,keyasint,omitempty"`
	// Decision is the decision that set the label. It is zero for a stateless check, and for an imported label.
	Decision ID `cbor:"10,keyasint,omitzero"`
	// Removed marks the record of a moderator's removal, which keeps rules from adding the label until ExpiresAt.
	Removed bool `cbor:"11,keyasint,omitempty"`
}

// Expired reports whether the label has ended at a time.
func (l *AuthorLabel) Expired(at time.Time) bool {
	return !l.ExpiresAt.IsZero() && !at.Before(l.ExpiresAt)
}

// SetTerm makes the label start at a time and last for a number of days. With 0 days it has no end.
func (l *AuthorLabel) SetTerm(start time.Time, days int) {
	l.CreatedAt = start
	l.ExpiresAt = time.Time{}
	if days > 0 {
		l.ExpiresAt = start.Add(time.Duration(days) * 24 * time.Hour)
	}
}

// CheckAuthorLabel adds a fault for the field "name" unless name is a valid author label.
func CheckAuthorLabel(f *Fields, name string) {
	if !ValidAuthorLabel(name) {
		f.Add("name", "A label has 1 to 40 lowercase letters, digits, hyphens and underscores, such as trusted.")
	}
}

// ChangeAuthorLabel replaces what is stored about one of an author's labels by Label, which may be a removal.
type ChangeAuthorLabel struct {
	Meta  `cbor:"1,keyasint"`
	Label AuthorLabel `cbor:"2,keyasint"`
	// Imported allows the removal of a label that the author does not have.
	Imported bool `cbor:"3,keyasint,omitempty"`
}

// An AuthorLabelFilter selects labels that are in force at a time.
type AuthorLabelFilter struct {
	At        time.Time `cbor:"1,keyasint"`
	Space     string    `cbor:"2,keyasint,omitempty"`
	AllSpaces bool      `cbor:"3,keyasint,omitempty"` // overrides Space
	Author    ID        `cbor:"4,keyasint,omitzero"`  // zero selects all authors
	Name      string    `cbor:"5,keyasint,omitempty"` // empty selects all names
	// Removals also selects the removals that still keep rules from adding a label.
	Removals bool `cbor:"6,keyasint,omitempty"`
}

// AuthorLabelPage is a page of labels, ordered by author, space and name. Next is empty on the last page.
type AuthorLabelPage struct {
	Labels []AuthorLabel
	Next   string
}

// AuthorLabelService owns author labels. The caller checks permissions.
type AuthorLabelService interface {
	// ChangeAuthorLabel returns the label's CreatedAt, which for a repeated command is that of the first attempt. It
	// returns NotFound for the removal of a label that is not in force, and Conflict if the author has too many labels
	// or was erased.
	ChangeAuthorLabel(ctx context.Context, c ChangeAuthorLabel) (time.Time, error)
	// AuthorLabels returns a page of labels. With a selective filter, a page may be short or empty even though more
	// pages follow.
	AuthorLabels(ctx context.Context, f AuthorLabelFilter, p Page) (AuthorLabelPage, error)
}

// AllAuthorLabels returns the labels of all pages.
func AllAuthorLabels(ctx context.Context, s AuthorLabelService, f AuthorLabelFilter) (all []AuthorLabel, err error) {
	for p := (Page{Limit: MaxLimit}); ; {
		page, err := s.AuthorLabels(ctx, f, p)
		if err != nil {
			return nil, err
		}

		all = append(all, page.Labels...)
		if page.Next == "" {
			return all, nil
		}
		p.After = page.Next
	}
}
