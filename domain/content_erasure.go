package domain

import (
	"fmt"
	"time"
)

// A ContentErasure selects the content of a deleted account that is to be deleted too. The zero value selects nothing.
type ContentErasure struct {
	Comments  bool      `cbor:"1,keyasint,omitempty" json:"comments"`
	Posts     bool      `cbor:"2,keyasint,omitempty" json:"posts"`
	StartedAt time.Time `cbor:"3,keyasint,omitzero" json:"startedAt"` // set by the users service
}

// Kinds returns the selected kinds of content, in the order in which they are deleted.
func (e ContentErasure) Kinds() (kinds []ItemKind) {
	if e.Comments {
		kinds = append(kinds, KindComment)
	}
	if e.Posts {
		kinds = append(kinds, KindPost)
	}
	return kinds
}

// Pending reports whether any content is selected.
func (e ContentErasure) Pending() bool { return e.Comments || e.Posts }

// ErasureProgress describes an unfinished [ContentErasure].
type ErasureProgress struct {
	Account ID `json:"-"`
	ContentErasure
	Remaining int `json:"remaining"` // selected posts and comments that are not deleted yet
}

// ContentErasureJob identifies the erasure of an account's content to the [JobGuard]. It does not reveal the account,
// because the audit log records the job's ID when an operator retries it.
func ContentErasureJob(account ID) Job {
	return Job{
		ID:   fmt.Sprintf("account-%016x", Hash64(account[:])),
		Name: "The erasure of a deleted account's content",
	}
}
