package api

import (
	"time"

	"ticketing/domain"
)

// Custody says who answers for the secret of an API key, a webhook or an app.
type Custody struct {
	// Holder last saw the secret, or has adopted the credential. It is omitted if that person is unknown.
	Holder domain.ID `json:"holder,omitzero"`
	// Paused means that the holder is banned, disabled, deleted or not an operator.
	Paused bool `json:"paused,omitzero"`
	// PausesAt is set instead if the holder had left before the upgrade that recorded holders.
	PausesAt time.Time `json:"pausesAt,omitzero"`
}

// CustodyOf describes a credential's custody. If it has a pause, the holder is the person who causes that.
func CustodyOf(c domain.Custody, p domain.Pause) Custody {
	if p.Departure == "" {
		return Custody{Holder: c.Holder}
	}
	return Custody{Holder: p.Holder, Paused: p.InEffect(), PausesAt: p.Starts.UTC()}
}
