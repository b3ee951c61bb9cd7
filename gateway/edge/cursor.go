package edge

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"

	"ticketing/domain"
)

const (
	cursorMAC = 12 // bytes
	maxCursor = 512
)

// Cursors signs pagination cursors. A cursor is the base64url encoding of a truncated HMAC-SHA-256, followed by the
// read model's position in the list. The HMAC also covers the list, its filter and the viewer, so a cursor is valid
// nowhere else.
type Cursors struct{ Key []byte }

func newCursors(secret []byte) *Cursors {
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte("ticketing cursor 1"))
	return &Cursors{mac.Sum(nil)}
}

func (k *Cursors) mac(scope string, v domain.Viewer, after []byte) []byte {
	mac := hmac.New(sha256.New, k.Key)
	mac.Write([]byte(scope))
	mac.Write([]byte{0})
	mac.Write(v.ID[:])
	if v.Moderates {
		mac.Write([]byte{1})
	} else {
		mac.Write([]byte{0})
	}
	mac.Write(after)
	return mac.Sum(nil)[:cursorMAC]
}

func (k *Cursors) seal(scope string, v domain.Viewer, after string) string {
	return base64.RawURLEncoding.EncodeToString(append(k.mac(scope, v, []byte(after)), after...))
}

// open verifies a cursor and returns the position that was passed to seal. A bad cursor is Invalid.
func (k *Cursors) open(scope string, v domain.Viewer, cursor string) (string, error) {
	fault := domain.CodeCursorInvalid.Field("cursor", "This cursor is not valid for this list.")
	if len(cursor) > maxCursor {
		return "", fault
	}
	raw, err := base64.RawURLEncoding.Strict().DecodeString(cursor)
	if err != nil || len(raw) <= cursorMAC || !hmac.Equal(raw[:cursorMAC], k.mac(scope, v, raw[cursorMAC:])) {
		return "", fault
	}
	return string(raw[cursorMAC:]), nil
}
