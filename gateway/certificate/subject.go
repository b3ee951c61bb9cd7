package certificate

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
)

// A subject is what a certificate is ordered for. One with an RSA key is ordered only when a client needs it.
type subject struct {
	host string
	rsa  bool
}

// file is the name under which key and certificate are stored.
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

// onlyRSA reports whether a client can do nothing with a key on P-256.
func onlyRSA(h *tls.ClientHelloInfo) bool {
	nameless := *h // so that only the kind of the key is looked at
	nameless.ServerName = ""
	key := &ecdsa.PrivateKey{PublicKey: ecdsa.PublicKey{Curve: elliptic.P256()}}
	return nameless.SupportsCertificate(&tls.Certificate{PrivateKey: key}) != nil
}

// read takes a key and its certificates in PEM, if they are for the host.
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
