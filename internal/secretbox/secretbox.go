// Package secretbox encrypts small secrets with AES-256-GCM, under a key that is derived from the cluster's secret. A
// backup omits the cluster's secret, so it reveals these values only together with the backup's passphrase.
//
// A sealed value is a random 12-byte nonce, the ciphertext and a 16-byte tag. The key is the HMAC-SHA-256 of the
// purpose under the cluster's secret.
package secretbox

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
)

// A Box encrypts the secrets of one purpose. It is safe for concurrent use.
type Box struct{ aead cipher.AEAD }

// New returns the box for a purpose. Changing the purpose's text makes all stored values unreadable.
func New(clusterSecret []byte, purpose string) Box {
	mac := hmac.New(sha256.New, clusterSecret)
	mac.Write([]byte(purpose))
	block, err := aes.NewCipher(mac.Sum(nil))
	if err != nil {
		panic(err) // the key has 32 bytes
	}
	aead, err := cipher.NewGCMWithRandomNonce(block)
	if err != nil {
		panic(err) // the cipher is AES
	}
	return Box{aead}
}

// Seal encrypts a secret and binds it to its owner, so that it cannot be copied to another record.
func (b Box) Seal(secret, owner []byte) []byte { return b.aead.Seal(nil, nil, secret, owner) }

// Open decrypts a secret. It fails if the value was altered, or sealed under another key or for another owner.
func (b Box) Open(sealed, owner []byte) (secret []byte, ok bool) {
	secret, err := b.aead.Open(nil, nil, sealed, owner)
	return secret, err == nil
}
