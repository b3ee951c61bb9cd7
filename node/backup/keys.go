package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"filippo.io/age"

	"ticketing/domain"
)

// sealedKeys returns the cluster's keys encrypted to recipient, or nil if recipient is empty.
func sealedKeys(ctx context.Context, src Source, recipient string) ([]byte, error) {
	if recipient == "" {
		return nil, nil
	}
	to, err := parseRecipient(recipient)
	if err != nil {
		return nil, domain.InvalidField("keys", "This is not a valid age recipient (age1…).")
	}
	secrets, err := src.Secrets(ctx)
	if err != nil {
		return nil, err
	}
	return seal(secrets, to)
}

func seal(plain []byte, to age.Recipient) ([]byte, error) {
	var b bytes.Buffer
	w, err := age.Encrypt(&b, to)
	if err != nil {
		return nil, err
	}
	if _, err := w.Write(plain); err != nil {
		return nil, err
	}
	if err := w.Close(); err != nil {
		return nil, err
	}
	return b.Bytes(), nil
}

func unseal(sealed []byte, id age.Identity) ([]byte, error) {
	r, err := age.Decrypt(bytes.NewReader(sealed), id)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(r, maxKeys))
}

// A Courier protects the cluster's keys on the client side of a backup. The node encrypts them to the Courier's
// ephemeral age identity. The Courier then re-encrypts them with a passphrase, which no server ever sees.
type Courier struct {
	identity   *age.X25519Identity
	passphrase string
	Work       int // scrypt work factor as a power of two; 0 is age's default, about a second
}

// NewCourier returns a Courier with a new identity, for one backup.
func NewCourier(passphrase string) (*Courier, error) {
	if passphrase == "" {
		return nil, errors.New("the passphrase is empty")
	}
	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
	id, err := age.GenerateX25519Identity()
	return &Courier{identity: id, passphrase: passphrase}, err
}

// Recipient returns the public key to which the node encrypts the keys.
func (c *Courier) Recipient() string { return c.identity.Recipient().String() }

// reseal decrypts the keys with the Courier's identity, and encrypts them with the passphrase.
func (c *Courier) reseal(sealed []byte) ([]byte, error) {
	plain, err := unseal(sealed, c.identity)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", keysName, err)
	}
	to, err := age.NewScryptRecipient(c.passphrase)
	if err != nil {
		return nil, err
	}
	if c.Work != 0 {
		to.SetWorkFactor(c.Work)
	}
	return seal(plain, to)
}

// openKeys decrypts keys that are encrypted with a passphrase.
func openKeys(sealed []byte, passphrase string) ([]byte, error) {
	id, err := age.NewScryptIdentity(passphrase)
	if err != nil {
		return nil, err
	}
	plain, err := unseal(sealed, id)
	var wrong *age.NoIdentityMatchError
	if errors.As(err, &wrong) && !bytes.Contains(sealed, []byte("\n-> scrypt ")) {
		return nil, errors.New("the keys of a scheduled backup need the age private key, not a passphrase")
	}
	if errors.As(err, &wrong) {
		return nil, errors.New("wrong passphrase for the encrypted keys")
	}
	return plain, err
}
