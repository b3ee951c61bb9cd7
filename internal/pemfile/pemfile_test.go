package pemfile

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"math/big"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

// What an editor puts around a certificate does no harm, and what is no use is told with its reason.
func TestKeyPair(t *testing.T) {
	k, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	of := &x509.Certificate{SerialNumber: big.NewInt(1)}
	der, err := x509.CreateCertificate(rand.Reader, of, of, &k.PublicKey, k)
	if err != nil {
		t.Fatal(err)
	}
	keyDER, err := x509.MarshalPKCS8PrivateKey(k)
	if err != nil {
		t.Fatal(err)
	}
	cert := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
	key := string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER}))
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(key)
	if err != nil {
		t.Fatal(err)
	}
	old := string(pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: []byte("x"),
		Headers: map[string]string{"Proc-Type": "4,ENCRYPTED", "DEK-Info": "AES-256-CBC,00"}}))
	for name, tc := range map[string]struct{ cert, key, want string }{
		"plain":               {cert, key, ""},
		"a byte-order mark":   {"\ufeff" + cert, "\ufeff" + key, ""},
		"Windows' lines":      {strings.ReplaceAll(cert, "\n", "\r\n"), wide, ""},
		"a passphrase":        {cert, strings.ReplaceAll(key, "PRIVATE", "ENCRYPTED PRIVATE"), "contains a key that is encrypted with"},
		"an older passphrase": {cert, old, "openssl pkey -in"},
		"no PEM":              {string(der), key, "cert.pem is not a PEM file"},
		"the wrong way round": {key, cert, "cert.pem with the key"},
	} {
		dir := t.TempDir()
		files := [2]string{filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")}
		for i, text := range []string{tc.cert, tc.key} {
			if err := os.WriteFile(files[i], []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		_, err := KeyPair(files[0], files[1])
		if (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", name, err, tc.want)
		}
	}
}
