package client

import (
	"crypto/sha256"
	"crypto/subtle"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"strings"
)

// tlsConfig returns the TLS configuration for the CA and Fingerprint options.
func tlsConfig(o Options) (*tls.Config, error) {
	c := &tls.Config{MinVersion: tls.VersionTLS12}
	if len(o.CA) > 0 {
		pool, err := x509.SystemCertPool()
		if err != nil {
			pool = x509.NewCertPool()
		}
		if !pool.AppendCertsFromPEM(o.CA) {
			return nil, errors.New("the CA's PEM data contains no certificate")
		}
		c.RootCAs = pool
	}
	if o.Fingerprint != "" {
		want, err := hex.DecodeString(strings.ReplaceAll(o.Fingerprint, ":", ""))
		if err != nil || len(want) != sha256.Size {
			return nil, errors.New(
				"the fingerprint must be the SHA-256 hash of a certificate, as 64 hexadecimal digits")
		}
		c.InsecureSkipVerify = true // VerifyConnection checks the pinned certificate in every handshake instead
		c.VerifyConnection = func(s tls.ConnectionState) error {
			if len(s.PeerCertificates) > 0 {
				got := sha256.Sum256(s.PeerCertificates[0].Raw)
				if subtle.ConstantTimeCompare(got[:], want) == 1 {
					return nil
				}
			}
			return errors.New("the server's certificate does not match the given fingerprint")
		}
	}
	return c, nil
}
