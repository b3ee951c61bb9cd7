package domain

// RecordCallerDecision records what a moderator of the caller's own system decided about stored external content.
type RecordCallerDecision struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	// IDs has the space and the item's key. The author's ID is needed only if several authors use that key.
	IDs    OutsideText `cbor:"3,keyasint"`
	Rev    *uint32     `cbor:"4,keyasint,omitempty"` // nil: the newest stored revision
	Status Status      `cbor:"5,keyasint"`           // Approved or Rejected
	Reason string      `cbor:"6,keyasint,omitempty"` // the reason for a rejection
	// Policy is what a rejection cites.
	Policy PolicyRef `cbor:"7,keyasint,omitzero"`
}
