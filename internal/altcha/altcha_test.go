package altcha

import (
	"crypto/pbkdf2"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"testing"
	"time"
)

var (
	signer = Signer{[]byte("one"), []byte("two")}
	now    = time.Unix(1_800_000_000, 0)
)

func payload(t testing.TB, c Challenge, counter byte) string {
	t.Helper()
	password, _ := hex.DecodeString(c.Parameters.Nonce + "000000")
	salt, _ := hex.DecodeString(c.Parameters.Salt)
	key, err := pbkdf2.Key(sha256.New, string(append(password, counter)), salt, iterations, keyLength)
	encoded, failed := json.Marshal(map[string]any{"challenge": c,
		"solution": map[string]any{"counter": counter, "derivedKey": hex.EncodeToString(key)}})
	if err != nil || failed != nil {
		t.Fatal(err, failed)
	}
	return base64.StdEncoding.EncodeToString(encoded)
}

func TestVerify(t *testing.T) {
	c, _ := signer.New("signup", 7, now.Add(time.Hour))
	extended := c
	extended.Parameters.ExpiresAt++
	for _, tc := range []struct {
		name, payload, purpose string
		after                  time.Duration
		want                   error
	}{
		{"solved", payload(t, c, 7), "signup", 0, nil},
		{"wrong counter", payload(t, c, 8), "signup", 0, ErrInvalid},
		{"other purpose", payload(t, c, 7), "guest", 0, ErrInvalid},
		{"changed parameters", payload(t, extended, 7), "signup", 0, ErrInvalid},
		{"late", payload(t, c, 7), "signup", time.Hour, ErrExpired},
		{"not base64", "?", "signup", 0, ErrInvalid},
	} {
		if _, err := signer.Verify(tc.payload, tc.purpose, now.Add(tc.after)); !errors.Is(err, tc.want) {
			t.Errorf("%s: got %v, want %v", tc.name, err, tc.want)
		}
	}
}

func FuzzVerify(f *testing.F) {
	c, _ := Signer{[]byte("other"), []byte("two")}.New("signup", 7, now.Add(time.Hour))
	seed, _ := base64.StdEncoding.DecodeString(payload(f, c, 7))
	f.Add(seed)
	f.Fuzz(func(t *testing.T, in []byte) {
		if _, err := signer.Verify(base64.StdEncoding.EncodeToString(in), "signup", now); err == nil {
			t.Errorf("accepted %q without the server's signature", in)
		}
	})
}
