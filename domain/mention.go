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

// MaxBoundHandles is how many handles of one text are bound to accounts. The others link by handle.
const MaxBoundHandles = 3 * MaxMentions

// A HandleBinding says which account an @handle in a text stands for, whatever handle that account has later.
type HandleBinding struct {
	Handle string `cbor:"1,keyasint"`          // in lower case, without the @
	User   ID     `cbor:"2,keyasint,omitzero"` // zero: nobody on this server
}

// Mentions is an immutable list. Nil is the empty list.
type Mentions struct {
	List []Mention `cbor:"1,keyasint"` // the people who are notified
	// Handles notify nobody. They include quoted handles. An import may set them.
	Handles []HandleBinding `cbor:"2,keyasint,omitempty"`
}

// All returns the list, which the caller must not modify.
func (m *Mentions) All() []Mention {
	if m == nil {
		return nil
	}
	return m.List
}

// Bindings returns Handles, which the caller must not modify.
func (m *Mentions) Bindings() []HandleBinding {
	if m == nil {
		return nil
	}
	return m.Handles
}

// Mention records whom the newest revision mentions. Published mentions stay as they are, so an edit notifies nobody
// twice. Mentions from revisions that were never published are dropped. A handle that is already bound keeps its
// account, so an edit neither links nor notifies somebody who has taken the handle since.
func (c *Content) Mention(now *Mentions, at time.Time) {
	handles, strangers := rebind(c.Mentions.Bindings(), now.Bindings())
	list := slices.DeleteFunc(slices.Clone(c.Mentions.All()), func(m Mention) bool { return m.Rev > c.ShownRev })
	for _, m := range now.All() {
		known := slices.ContainsFunc(list, func(old Mention) bool { return old.User == m.User })
		if len(list) < MaxMentions && !known && !slices.Contains(strangers, m.User) {
			list = append(list, Mention{User: m.User, Rev: c.Rev, At: at})
		}
	}
	c.Mentions = nil
	if len(list)+len(handles) > 0 {
		c.Mentions = &Mentions{list, handles}
	}
}

// rebind adds the bindings of a new revision to the earlier ones, and drops the oldest beyond those of two revisions.
// It also returns the accounts whose handles were already bound to others.
func rebind(before, now []HandleBinding) (all []HandleBinding, strangers []ID) {
	all = slices.Clone(before)
	for _, b := range now {
		i := slices.IndexFunc(before, func(old HandleBinding) bool { return old.Handle == b.Handle })
		if i < 0 {
			all = append(all, b)
		} else if before[i].User != b.User {
			strangers = append(strangers, b.User)
		}
	}
	return all[max(0, len(all)-2*MaxBoundHandles):], strangers
}
