package domain

import "context"

// RecordCallerDecision records what a moderator of the caller's own system decided about stored external content. It
// needs [Format7].
type RecordCallerDecision struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	// IDs has the space and the item's key. The author's ID is needed only if several authors use that key.
	IDs    OutsideText `cbor:"3,keyasint"`
	Rev    *uint32     `cbor:"4,keyasint,omitempty"` // nil: the newest stored revision
	Status Status      `cbor:"5,keyasint"`           // Approved or Rejected
	Reason string      `cbor:"6,keyasint,omitempty"` // the reason for a rejection
	// Policy is what a rejection cites. It needs [Format8].
	Policy PolicyRef `cbor:"7,keyasint,omitzero"`
}

// CallerDecisionService records the decisions of other systems' moderators.
type CallerDecisionService interface {
	// RecordCallerDecision returns the verdict that counts afterward. It changes nothing if a moderator has already
	// decided the same. An item without stored text is NotFound, and a key that several authors use is a Conflict.
	RecordCallerDecision(ctx context.Context, c RecordCallerDecision) (Verdict, error)
}
