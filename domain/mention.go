package domain

import (
	"slices"
	"time"
)

// MaxMentions is how many people one post or comment can notify by mentioning them, over all its revisions.
const MaxMentions = 10

// Mention is an @handle in a post or comment, resolved to an account when the text was saved.
type Mention struct {
	User ID        `cbor:"1,keyasint"`
	Rev  uint32    `cbor:"2,keyasint,omitempty"` // the revision that added the mention
	At   time.Time `cbor:"3,keyasint,omitzero"`  // when that revision was saved
}

// Mentions is an immutable list. Structs refer to it by pointer, so that they stay comparable. Nil is the empty list.
type Mentions struct {
	List []Mention `cbor:"1,keyasint"`
}

// All returns the list, which the caller must not modify.
func (m *Mentions) All() []Mention {
	if m == nil {
		return nil
	}
	return m.List
}

// Mention records whom the newest revision mentions. Published mentions stay as they are, so an edit notifies nobody
// twice. Mentions from revisions that were never published are dropped.
func (c *Content) Mention(now *Mentions, at time.Time) {
	list := slices.DeleteFunc(slices.Clone(c.Mentions.All()), func(m Mention) bool { return m.Rev > c.ShownRev })
	for _, m := range now.All() {
		if len(list) < MaxMentions && !slices.ContainsFunc(list, func(old Mention) bool { return old.User == m.User }) {
			list = append(list, Mention{User: m.User, Rev: c.Rev, At: at})
		}
	}
	if c.Mentions = nil; len(list) > 0 {
		c.Mentions = &Mentions{list}
	}
}
