package models

import (
	"net/url"
	"strings"

	"ticketing/domain"
	"ticketing/internal/secretbox"
)

// An API key is encrypted before it reaches a Raft log, under a key that is derived from the cluster's secret, as
// webhook secrets are. A backup can therefore reveal it only together with the backup's passphrase.

var errSecretLost = domain.InvalidField("secret",
	"The API key was lost when a backup was restored without its passphrase. Enter the key again.")

func checkSecret(secret string) error {
	switch {
	case len(secret) > domain.MaxModelSecret:
		return domain.CodeTooLong.Field("secret", "The API key must be at most %d bytes.", domain.MaxModelSecret)
	case strings.ContainsFunc(secret, func(r rune) bool { return r < ' ' || r > '~' }):
		return domain.InvalidField("secret", "The API key must be one line of printable ASCII characters.")
	}
	return nil
}

const secretPurpose = "model endpoint\x00"

// sealSecret encrypts an endpoint's API key. It returns nil for an empty key.
func sealSecret(clusterSecret []byte, endpoint, secret string) []byte {
	if secret == "" {
		return nil
	}
	return secretbox.New(clusterSecret, secretPurpose).Seal([]byte(secret), []byte(endpoint))
}

func openSecret(clusterSecret []byte, endpoint string, sealed []byte) (string, error) {
	if len(sealed) == 0 {
		return "", nil
	}
	secret, ok := secretbox.New(clusterSecret, secretPurpose).Open(sealed, []byte(endpoint))
	if !ok {
		return "", domain.InvalidField("secret", "The stored API key cannot be decrypted. Enter the key again.")
	}
	return string(secret), nil
}

// sameOrigin reports whether a stored key may follow an endpoint to a new URL. Otherwise anyone who can edit the
// endpoint could read the key by pointing it at a server of their own.
func sameOrigin(a, b string) bool {
	first, errA := url.Parse(a)
	second, errB := url.Parse(b)
	return errA == nil && errB == nil && first.Scheme == second.Scheme && strings.EqualFold(first.Host, second.Host)
}
