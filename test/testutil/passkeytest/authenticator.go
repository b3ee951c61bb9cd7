// Package passkeytest has a software WebAuthn authenticator, and a browser without JavaScript that can use it.
package passkeytest

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// Flags of authenticator data (WebAuthn, section 6.1).
const (
	UserPresent    = 1 << 0
	UserVerified   = 1 << 2
	BackupEligible = 1 << 3
	BackedUp       = 1 << 4
	hasCredential  = 1 << 6
)

// An Authenticator holds one Ed25519 passkey. A copy of the struct is a clone of the passkey.
type Authenticator struct {
	Flags byte
	// Count is the signature counter. If it is not 0, every use increases it.
	Count uint32

	id   []byte
	key  ed25519.PrivateKey
	user string
}

// New returns an authenticator that verifies its user and has no signature counter.
func New() *Authenticator {
	_, key, _ := ed25519.GenerateKey(nil)
	return &Authenticator{Flags: UserPresent | UserVerified, id: []byte(rand.Text()), key: key}
}

type object = map[string]any

// Respond answers creation or request options, as a browser at the origin would.
func (a *Authenticator) Respond(origin, options string) string {
	var o struct {
		Challenge, RPID string
		RP, User        struct{ ID string }
	}
	must(0, json.Unmarshal([]byte(options), &o))
	kind := "webauthn.get"
	if o.User.ID != "" {
		kind, o.RPID, a.user = "webauthn.create", o.RP.ID, o.User.ID
	}
	if a.Count > 0 {
		a.Count++
	}
	client := must(json.Marshal(object{"type": kind, "challenge": o.Challenge, "origin": origin}))
	rp := sha256.Sum256([]byte(o.RPID))
	clientHash := sha256.Sum256(client)
	data := binary.BigEndian.AppendUint32(append(rp[:], a.Flags), a.Count)
	response := object{
		"authenticatorData": encode(data),
		"userHandle":        a.user,
		"signature":         encode(ed25519.Sign(a.key, slices.Concat(data, clientHash[:]))),
	}
	if o.User.ID != "" {
		response = object{"attestationObject": encode(a.attest(data)), "transports": []string{"internal"}}
	}
	response["clientDataJSON"] = encode(client)
	return string(must(json.Marshal(object{
		"id":       encode(a.id),
		"rawId":    encode(a.id),
		"type":     "public-key",
		"response": response,
	})))
}

func (a *Authenticator) attest(data []byte) []byte {
	const okp, edDSA, curve = 1, -8, 6
	key := must(cbor.Marshal(map[int]any{1: okp, 3: edDSA, -1: curve, -2: []byte(a.key[ed25519.SeedSize:])}))
	data[sha256.Size] |= hasCredential
	data = slices.Concat(data, make([]byte, 16), []byte{0, byte(len(a.id))}, a.id, key)
	return must(cbor.Marshal(object{"fmt": "none", "attStmt": object{}, "authData": data}))
}

func encode(b []byte) string { return base64.RawURLEncoding.EncodeToString(b) }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
