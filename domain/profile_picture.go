package domain

// PendingPicture is a profile picture that only its owner and moderators see until a moderator approves it.
type PendingPicture struct {
	Upload ID `cbor:"1,keyasint"`
	Ticket ID `cbor:"2,keyasint"` // the support ticket that puts it in the review queue
}

// PictureAction is a change of a profile picture.
type PictureAction uint8

const (
	PictureSet     PictureAction = iota + 1 // the owner publishes Upload
	PictureSubmit                           // the owner submits Upload for review, in Ticket
	PictureApprove                          // a moderator publishes Upload, which must be pending
	PictureReject                           // a moderator discards Upload, which must be pending
	PictureRemove                           // the owner or a moderator removes the published and the pending picture
)

// ChangePicture changes a user's profile picture.
type ChangePicture struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal     `cbor:"2,keyasint"`
	User   ID            `cbor:"3,keyasint"`
	Action PictureAction `cbor:"4,keyasint"`
	Upload ID            `cbor:"5,keyasint,omitzero"`
	Ticket ID            `cbor:"6,keyasint,omitzero"`
	// Grounds are those of a moderator's removal.
	Grounds RemovalGrounds `cbor:"40,keyasint,omitzero"`
}

// PictureChange is the result of a [ChangePicture].
type PictureChange struct {
	User User `cbor:"1,keyasint"`
	// Discarded are the uploads that the account no longer refers to. The caller deletes them.
	Discarded []ID `cbor:"2,keyasint,omitempty"`
	// Settled is the ticket of a picture that is no longer pending. The caller closes it.
	Settled ID `cbor:"3,keyasint,omitzero"`
}
