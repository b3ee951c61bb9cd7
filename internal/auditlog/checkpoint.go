package auditlog

import (
	"bytes"
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"

	"ticketing/api"
	"ticketing/domain"
)

// A Checkpoint is the state of a log at one size.
type Checkpoint struct {
	Origin string
	Size   int64
	Root   domain.Digest
}

func (c Checkpoint) text() string {
	return fmt.Sprintf("%s\n%d\n%s\n", c.Origin, c.Size, tlog.Hash(c.Root))
}

// Sign returns the signed checkpoint for the state in which a range was read. The origin and the key are derived from
// the cluster's secret and the epoch. A log that was restored or recovered may have lost entries, and so never signs
// under its former origin.
func Sign(secret []byte, r *domain.AuditRange) (api.AuditCheckpoint, error) {
	origin := fmt.Sprintf("ticketing/audit/%x/%d", derive(secret, "ticketing audit origin")[:8], r.Epoch)
	signer, key, err := newSigner(origin, derive(secret, "ticketing audit key "+origin))
	if err != nil {
		return api.AuditCheckpoint{}, err
	}
	signed, err := note.Sign(&note.Note{Text: Checkpoint{origin, r.Size, r.Root}.text()}, signer)
	return api.AuditCheckpoint{Checkpoint: string(signed), Key: key}, err
}

func derive(secret []byte, purpose string) []byte {
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte(purpose))
	return mac.Sum(nil)
}

// keySigner signs notes with a key that is derived from a seed, which note.GenerateKey does not guarantee.
type keySigner struct {
	note.Verifier
	key ed25519.PrivateKey
}

func (s keySigner) Sign(message []byte) ([]byte, error) { return ed25519.Sign(s.key, message), nil }

func newSigner(name string, seed []byte) (signer note.Signer, verifierKey string, err error) {
	key := ed25519.NewKeyFromSeed(seed)
	if verifierKey, err = note.NewEd25519VerifierKey(name, key.Public().(ed25519.PublicKey)); err != nil {
		return nil, "", err
	}
	verifier, err := note.NewVerifier(verifierKey)
	return keySigner{verifier, key}, verifierKey, err
}

// ParseCheckpoint reads the text of a signed checkpoint. It does not check the signature.
func ParseCheckpoint(signed string) (Checkpoint, error) {
	lines := strings.SplitN(signed, "\n", 4)
	if len(lines) == 4 {
		size, sizeErr := strconv.ParseInt(lines[1], 10, 64)
		root, rootErr := tlog.ParseHash(lines[2])
		if lines[0] != "" && size >= 0 && sizeErr == nil && rootErr == nil {
			return Checkpoint{lines[0], size, domain.Digest(root)}, nil
		}
	}
	return Checkpoint{}, errors.New("not a checkpoint: it must start with an origin, a size and a root hash")
}

// open checks that a checkpoint is signed by its key, and that both are encoded exactly as [Sign] encodes them.
// Package note accepts several encodings of one key or signature.
func open(signed api.AuditCheckpoint) (Checkpoint, error) {
	c, err := ParseCheckpoint(signed.Checkpoint)
	if err != nil {
		return c, err
	}
	verifier, err := note.NewVerifier(signed.Key)
	if err != nil {
		return c, fmt.Errorf("invalid key: %w", err)
	}
	n, err := note.Open([]byte(signed.Checkpoint), note.VerifierList(verifier))
	if err != nil {
		return c, fmt.Errorf("invalid signature: %w", err)
	}
	prefix := fmt.Sprintf("%s+%08x+", c.Origin, verifier.KeyHash())
	if signed.Key != prefix+canonicalBase64(strings.TrimPrefix(signed.Key, prefix)) {
		return c, errors.New("the key does not belong to the checkpoint's origin")
	}
	signature := note.Signature{Name: c.Origin, Hash: verifier.KeyHash(), Base64: canonicalBase64(n.Sigs[0].Base64)}
	canonical, err := note.Sign(&note.Note{Text: c.text(), Sigs: []note.Signature{signature}})
	if err != nil || !bytes.Equal(canonical, []byte(signed.Checkpoint)) {
		return c, errors.New("the checkpoint was altered")
	}
	return c, nil
}

func canonicalBase64(text string) string {
	raw, _ := base64.StdEncoding.DecodeString(text) // invalid text gives a different result, which the caller rejects
	return base64.StdEncoding.EncodeToString(raw)
}
