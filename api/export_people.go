package api

import (
	"time"

	"ticketing/domain"
)

// RecordEdit says that a revision is a moderator's text, and not the author's.
type RecordEdit struct {
	By     domain.ID `json:"by,omitzero"`
	Reason string    `json:"reason,omitempty"`
	Title  string    `json:"title,omitempty"` // the author's original title
	Text   string    `json:"text,omitempty"`

	Tags domain.Tags `json:"tags,omitzero"`
}

// RecordMention says which user an @handle in a text stands for.
type RecordMention struct {
	Handle string    `json:"handle"` // in lower case, without the @
	User   domain.ID `json:"user"`
}

// RecordGrounds are the facts that the statement of reasons for a decision or a sanction is made of.
type RecordGrounds struct {
	Policy    domain.PolicyRef `json:"policy,omitzero"`
	Source    string           `json:"source,omitempty"` // see [domain.Statement]
	Detected  bool             `json:"detected,omitzero"`
	Published bool             `json:"published,omitzero"`
	Strike    bool             `json:"strike,omitzero"`
	Bulk      bool             `json:"bulk,omitzero"`   // a bulk action made the decision
	Unseen    bool             `json:"unseen,omitzero"` // the content arrived after the moderator's decision
	Locale    string           `json:"locale,omitempty"`
}

// SanctionTerms are the fields that only a sanction's record has.
type SanctionTerms struct {
	Kind       domain.SanctionKind `json:"kind"`
	ServerWide bool                `json:"serverWide,omitzero"`
	// ExternalID names an external author. After an erasure only ExternalHash does, which depends on the space's slug.
	ExternalID   string           `json:"externalId,omitempty"`
	ExternalHash domain.ID        `json:"externalHash,omitzero"`
	Until        time.Time        `json:"until,omitzero"`
	Automatic    bool             `json:"automatic,omitzero"`
	By           domain.ID        `json:"by,omitzero"`
	LiftedAt     time.Time        `json:"liftedAt,omitzero"`
	LiftedBy     domain.ID        `json:"liftedBy,omitzero"`
	Content      *SanctionContent `json:"content,omitempty"`
	Grounds      RecordGrounds    `json:"grounds,omitzero"`
}

// Preferences are a user's own choices.
type Preferences struct {
	Emails  EmailSettings  `json:"emails"`
	Follows []RecordFollow `json:"follows,omitempty"`
	Mutes   []domain.ID    `json:"mutes,omitempty"`

	Bookmarks domain.Bookmarks `json:"bookmarks,omitempty"`
}

// RecordFollow is a thread that a user follows.
type RecordFollow struct {
	Post  domain.ID `json:"post,omitzero"`
	Since time.Time `json:"since"`
	Space string    `json:"space,omitempty"` // instead of Post: the slug of a followed space, or "-" for the default space
	// Category is the name of a followed category, instead of Post and Space.
	Category string `json:"category,omitempty"`
}

// RecordPolicySet is the policies that are in force on the server or in a space.
type RecordPolicySet struct {
	Inherited bool                  `json:"inherited,omitzero"` // the space uses those of the server
	Policies  []domain.Policy       `json:"policies,omitempty"`
	Strikes   domain.StrikeSettings `json:"strikes,omitzero"`
}

// RecordOrigin says which export a record of an import request comes from. It is not part of the file. With it, the
// record also updates what an earlier import has stored.
type RecordOrigin struct {
	Version    int       `json:"version"`
	ExportedAt time.Time `json:"exportedAt,omitzero"`
	AllSpaces  bool      `json:"allSpaces,omitzero"`
	// User and Space are the IDs that the record's user or author, and its space, have in the export.
	// For [RecordEnd], User is [Record.ExportedBy].
	User  domain.ID `json:"user,omitzero"`
	Space domain.ID `json:"space,omitzero"`
}

// UserRefs returns the record's references to users, some of which may be zero.
func (r *Record) UserRefs() []*domain.ID {
	refs := []*domain.ID{&r.Author, &r.User}
	for i := range r.Decisions {
		refs = append(refs, &r.Decisions[i].By, &r.Decisions[i].Editor)
	}

	for i := range r.Mentions {
		refs = append(refs, &r.Mentions[i].User)
	}

	if r.ModeratorEdit != nil {
		refs = append(refs, &r.ModeratorEdit.By)
	}
	if r.Sanction != nil {
		refs = append(refs, &r.Sanction.By, &r.Sanction.LiftedBy)
	}
	if r.Preferences != nil {
		for i := range r.Preferences.Mutes {
			refs = append(refs, &r.Preferences.Mutes[i])
		}
	}
	return refs
}
