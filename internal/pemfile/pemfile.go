// Package pemfile reads certificates and keys from user-supplied files, and explains what is wrong with invalid ones.
package pemfile

import (
	"bytes"
	"crypto/tls"
	"encoding/pem"
	"fmt"
	"io"
	"os"
	"strings"

	"ticketing/internal/textfile"
)

// Read returns the contents of a PEM file. It accepts byte order marks and the encodings that editors use. Errors name
// the file.
func Read(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	text, err := textfile.Open(f, "")
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	b, err := io.ReadAll(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if !bytes.Contains(b, []byte("-----BEGIN ")) {
		return nil, fmt.Errorf("%s is not a PEM file: it has no -----BEGIN line", path)
	}
	return b, rejectEncrypted(path, b)
}

// rejectEncrypted returns an error if PEM data contains a key that requires a passphrase.
func rejectEncrypted(path string, text []byte) error {
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if strings.HasPrefix(block.Type, "ENCRYPTED ") || strings.Contains(block.Headers["Proc-Type"], "ENCRYPTED") {
			return fmt.Errorf("%s contains a key that is encrypted with a passphrase, which is not supported; "+
				"decrypt it with openssl pkey -in %[1]s -out NEW", path)
		}
	}
	return nil
}

// KeyPair reads a certificate chain and its private key.
func KeyPair(cert, key string) (tls.Certificate, error) {
	certPEM, err := Read(cert)
	if err != nil {
		return tls.Certificate{}, err
	}
	keyPEM, err := Read(key)
	if err != nil {
		return tls.Certificate{}, err
	}
	pair, err := tls.X509KeyPair(certPEM, keyPEM)
	if err != nil {
		err = fmt.Errorf("%s with the key %s: %w", cert, key, err)
	}
	return pair, err
}
