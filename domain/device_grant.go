package domain

import (
	"context"
	"time"
)

// DeviceGrantLife is how long a user has to approve a device.
const DeviceGrantLife = 10 * time.Minute

// A DeviceGrant is a pending sign-in of a client that has no browser (RFC 8628).
type DeviceGrant struct {
	UserCode string    `cbor:"1,keyasint"` // normalized: uppercase letters only
	Hash     []byte    `cbor:"2,keyasint"` // SHA-256 of the device code
	Expires  time.Time `cbor:"3,keyasint"`
	Agent    string    `cbor:"4,keyasint,omitempty"` // the client's User-Agent
	Address  string    `cbor:"5,keyasint,omitempty"` // the client's IP address
	User     ID        `cbor:"6,keyasint,omitzero"`  // who approved
	Session  ID        `cbor:"7,keyasint,omitzero"`  // in which User approved
	Denied   bool      `cbor:"8,keyasint,omitempty"`
}

// Pending reports whether the grant can still be approved or denied at the given time.
func (g *DeviceGrant) Pending(at time.Time) bool {
	return g.User.IsZero() && !g.Denied && at.Before(g.Expires)
}

// StartDeviceGrant stores a pending grant. A user code that is in use is a Conflict.
type StartDeviceGrant struct {
	Meta  `cbor:"1,keyasint"`
	Grant DeviceGrant `cbor:"2,keyasint"`
}

// DecideDeviceGrant approves a grant, or denies it if User is zero. A grant that is not pending is NotFound.
type DecideDeviceGrant struct {
	Meta     `cbor:"1,keyasint"`
	UserCode string `cbor:"2,keyasint"`
	User     ID     `cbor:"3,keyasint,omitzero"`
	Session  ID     `cbor:"4,keyasint,omitzero"`
}

// DeviceGrantService stores grants by their user code.
type DeviceGrantService interface {
	StartDeviceGrant(ctx context.Context, c StartDeviceGrant) error
	DecideDeviceGrant(ctx context.Context, c DecideDeviceGrant) error
	// DeviceGrant returns a grant, which may have expired, or NotFound.
	DeviceGrant(ctx context.Context, userCode string) (DeviceGrant, error)
}
