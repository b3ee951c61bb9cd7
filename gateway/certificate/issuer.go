package certificate

import (
	"cmp"
	"context"
	"crypto"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/mholt/acmez/v3"
	"github.com/mholt/acmez/v3/acme"
)

// letsEncrypt is the default ACME directory.
const letsEncrypt = "https://acme-v02.api.letsencrypt.org/directory"

// accountFile is the name of the file with the ACME account key.
const accountFile = "acme_account+key"

// An issuer orders certificates from the CA. It stores them in autocert's format: the key, followed by the chain.
type issuer struct {
	client     *acme.Client
	dir        string
	email      string
	external   Account
	challenges challenges

	mu sync.Mutex // one order at a time
}

func newIssuer(o Order) *issuer {
	return &issuer{
		dir:      o.Dir,
		email:    o.Email,
		external: o.Account,
		client: &acme.Client{
			Directory:  cmp.Or(o.Directory, letsEncrypt),
			HTTPClient: cmp.Or(o.HTTP, &http.Client{Timeout: 30 * time.Second}),
			UserAgent:  "ticketing",
		},
	}
}

// order gets a certificate for a new key; replaces may be nil.
func (i *issuer) order(ctx context.Context, s subject, replaces *x509.Certificate) (*tls.Certificate, error) {
	i.mu.Lock()
	defer i.mu.Unlock()
	account, err := i.account(ctx)
	if err != nil {
		return nil, fmt.Errorf("ACME account: %w", err)
	}
	key, err := s.newKey()
	if err != nil {
		return nil, err
	}
	request, err := acmez.NewCSR(key, []string{s.host})
	if err != nil {
		return nil, err
	}
	client := acmez.Client{Client: i.client, ChallengeSolvers: i.challenges.solvers()}
	chains, err := client.ObtainCertificate(ctx, acmez.OrderParameters{
		Account:     account,
		Replaces:    replaces,
		Identifiers: []acme.Identifier{{Type: "dns", Value: s.host}},
		CSR:         acmez.StaticCSR(request),
	})
	if err != nil || len(chains) == 0 {
		return nil, cmp.Or(err, errors.New("the ACME order completed without a certificate"))
	}
	text, err := asPEM(&tls.Certificate{PrivateKey: key})
	if err != nil {
		return nil, err
	}
	return s.read(append(text, chains[0].ChainPEM...))
}

// account looks up the ACME account for the stored key, or registers one.
func (i *issuer) account(ctx context.Context) (a acme.Account, err error) {
	if a.PrivateKey, err = i.accountKey(); err != nil {
		return a, err
	}
	if found, err := i.client.GetAccount(ctx, a); err == nil { // some CAs accept an external binding only once
		return found, nil
	}
	a.TermsOfServiceAgreed = true
	if i.email != "" {
		a.Contact = []string{"mailto:" + i.email}
	}
	if i.external.ID != "" {
		binding := acme.EAB{KeyID: i.external.ID, MACKey: base64.RawURLEncoding.EncodeToString(i.external.Key)}
		if err := a.SetExternalAccountBinding(ctx, i.client, binding); err != nil {
			return a, err
		}
	}
	return i.client.NewAccount(ctx, a)
}

func (i *issuer) accountKey() (crypto.Signer, error) {
	text, err := os.ReadFile(filepath.Join(i.dir, accountFile))
	if errors.Is(err, fs.ErrNotExist) {
		key, err := subject{}.newKey()
		if err != nil {
			return nil, err
		}
		return key, i.store(accountFile, "", &tls.Certificate{PrivateKey: key})
	}
	if err != nil {
		return nil, err
	}
	if block, _ := pem.Decode(text); block != nil {
		key, _ := x509.ParsePKCS8PrivateKey(block.Bytes)
		if signer, ok := key.(crypto.Signer); ok {
			return signer, nil
		}
		return x509.ParseECPrivateKey(block.Bytes)
	}
	return nil, fmt.Errorf("%s in %s contains no key; delete the file to register a new account", accountFile, i.dir)
}

// directoryLabel starts the first line of a certificate's file, which names the CA that issued it. PEM parsers skip the
// line.
const directoryLabel = "ACME directory: "

// stored loads the stored certificate for s. It returns nil if that is missing or unreadable, which leads to a new
// order.
func (i *issuer) stored(s subject) *issuedCert {
	text, _ := os.ReadFile(filepath.Join(i.dir, s.file()))
	c, err := s.read(text)
	if err != nil {
		return nil
	}

	issued := &issuedCert{Certificate: c}
	if rest, ok := strings.CutPrefix(string(text), directoryLabel); ok {
		issued.directory, _, _ = strings.Cut(rest, "\n")
	}
	return issued
}

// store writes a file with the text of header, followed by c.
func (i *issuer) store(file, header string, c *tls.Certificate) error {
	text, err := asPEM(c)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(i.dir, 0o700); err != nil {
		return err
	}
	return replaceFile(filepath.Join(i.dir, file), append([]byte(header), text...))
}

// asPEM encodes a private key, followed by its certificates, if any.
func asPEM(c *tls.Certificate) ([]byte, error) {
	key, err := x509.MarshalPKCS8PrivateKey(c.PrivateKey)
	text := pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
	for _, der := range c.Certificate {
		text = append(text, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})...)
	}
	return text, err
}
