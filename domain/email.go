package domain

import "time"

// Mail is a mail that waits to be sent. It holds neither its text nor the secret of a link: whoever sends it makes
// both.
type Mail struct {
	ID    ID        `cbor:"1,keyasint"`
	Kind  string    `cbor:"2,keyasint"`           // which text it has
	To    string    `cbor:"3,keyasint"`           // an address
	User  ID        `cbor:"4,keyasint"`           // whose account it is about; zero: whoever has the address
	Words []string  `cbor:"5,keyasint,omitempty"` // words of the text, each with what stands in its place
	Until time.Time `cbor:"6,keyasint"`           // when its link ends, or nobody needs it any more
	Next  time.Time `cbor:"7,keyasint"`           // when somebody may try to send it
	Tries int       `cbor:"8,keyasint,omitempty"` // those that have failed
	// Handed says that the mail system may have it: if whoever sent it does not say how that went, nobody knows.
	Handed bool `cbor:"9,keyasint,omitempty"`
	Change int  `cbor:"10,keyasint"` // 1, 2, 3…: how often what is stored of it has changed
	// Language is that of whoever asked for it, a BCP 47 tag; empty: not known, as when others have acted.
	Language string `cbor:"11,keyasint,omitempty"`
	// Notifications are the contents of a [NotificationMail] or a [DigestMail]. Truncated means that more did not fit.
	Notifications []EmailNotification `cbor:"26,keyasint,omitempty"`
	Truncated     bool                `cbor:"27,keyasint,omitempty"`
}

// KeepMail stores how it stands with a mail that waits, or that it is done with. It is Conflict unless Mail.Change
// follows on what is stored: somebody else takes care of it.
type KeepMail struct {
	Meta `cbor:"1,keyasint"`
	Mail Mail `cbor:"2,keyasint"`
	Done bool `cbor:"3,keyasint,omitempty"`
}
