package certificate

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
)

// A subject is the host and key type of a certificate. RSA certificates are ordered only when a client needs them.
type subject struct {
	host string
	rsa  bool
}

// file returns the name of the file that stores the key and the certificate.
func (s subject) file() string {
	if s.rsa {
		return s.host + "+rsa"
	}
	return s.host
}

func (s subject) newKey() (crypto.Signer, error) {
	if s.rsa {
		return rsa.GenerateKey(rand.Reader, 2048)
	}
	return ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
}

// onlyRSA reports whether a client lacks support for ECDSA with P-256.
func onlyRSA(h *tls.ClientHelloInfo) bool {
	nameless := *h // check only the key type
	nameless.ServerName = ""
	key := &ecdsa.PrivateKey{PublicKey: ecdsa.PublicKey{Curve: elliptic.P256()}}
	return nameless.SupportsCertificate(&tls.Certificate{PrivateKey: key}) != nil
}

// read parses a PEM key and certificate chain, and verifies that they are for the subject's host.
func (s subject) read(text []byte) (*tls.Certificate, error) {
	c, err := tls.X509KeyPair(text, text)
	if err == nil {
		err = c.Leaf.VerifyHostname(s.host)
	}
	if err != nil {
		return nil, err
	}
	return &c, nil
}
