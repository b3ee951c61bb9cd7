package secretbox

import (
	"bytes"
	"testing"
)

func TestOpenNeedsKeyPurposeAndOwner(t *testing.T) {
	key, secret, owner := []byte("cluster"), []byte("the secret"), []byte("ann")
	box := New(key, "totp")
	sealed := box.Seal(secret, owner)
	if got, ok := box.Open(sealed, owner); !ok || !bytes.Equal(got, secret) || bytes.Contains(sealed, secret) {
		t.Fatalf("%q opens as %q", sealed, got)
	}
	for name, tc := range map[string]struct {
		box           Box
		sealed, owner []byte
	}{
		"other key":     {New([]byte("other"), "totp"), sealed, owner},
		"other purpose": {New(key, "other"), sealed, owner},
		"other owner":   {box, sealed, []byte("bob")},
		"truncated":     {box, sealed[:len(sealed)-1], owner},
		"empty":         {box, nil, owner},
	} {
		if _, ok := tc.box.Open(tc.sealed, tc.owner); ok {
			t.Errorf("%s: opened", name)
		}
	}
}
