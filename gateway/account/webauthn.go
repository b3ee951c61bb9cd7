package account

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"

	"ticketing/domain"
)

// A WebAuthn challenge is 16 random bytes, its expiry in Unix seconds (8 bytes), and an HMAC-SHA-256 of these and of
// the CSRF token of the form that carries it. Showing a page therefore stores nothing, any node can verify the
// response, and only the browser that got the page can send it. The account's shard records a challenge once used.
const (
	challengeBody = 16 + 8
	challengeLife = 15 * time.Minute
)

// ceremonyTimeout is how long the browser waits for the user.
const ceremonyTimeout = 5 * time.Minute

var (
	errPasskeyExpired = domain.InvalidField("", "The passkey request has expired. Try again.")
	errPasskeyUnknown = domain.InvalidField("", "This passkey is not registered here. It may have been removed.")
)

// invalidPasskey returns an error that tells the user to try again, and the log why.
func invalidPasskey(cause error) error {
	if e, ok := errors.AsType[*protocol.Error](cause); ok && e.DevInfo != "" {
		cause = fmt.Errorf("%w: %s", cause, e.DevInfo)
	}
	err := domain.InvalidField("", "The passkey could not be verified. Try again.")
	if e, ok := errors.AsType[*domain.Error](err); ok {
		e.Err = cause
	}
	return err
}

// A ceremony creates and verifies the WebAuthn messages of one form.
type ceremony struct {
	origin string // as the browser sees it
	host   string // the relying party ID
	key    []byte // of the challenge's HMAC
	token  string // the form's CSRF token
	now    time.Time
}

// relyingPartyID returns the host name of an origin, or "" if browsers refuse it, as they do IP addresses.
func relyingPartyID(origin string) string {
	u, err := url.Parse(origin)
	if err != nil {
		return ""
	}
	host := strings.ToLower(u.Hostname())
	if _, err := netip.ParseAddr(host); err == nil || protocol.ValidateRPID(host) != nil {
		return ""
	}
	return host
}

func (y ceremony) newChallenge() []byte {
	body := make([]byte, 16, challengeBody)
	rand.Read(body) // never fails
	return y.sign(binary.BigEndian.AppendUint64(body, uint64(y.now.Add(challengeLife).Unix())))
}

func (y ceremony) sign(body []byte) []byte {
	mac := hmac.New(sha256.New, y.key)
	mac.Write(body)
	mac.Write([]byte(y.token))
	return mac.Sum(slices.Clone(body))
}

// openChallenge checks that the challenge in a response was made for this form, and has not expired.
func (y ceremony) openChallenge(text string) (domain.PasskeyChallenge, error) {
	raw, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(raw) < challengeBody || !hmac.Equal(raw, y.sign(raw[:challengeBody])) {
		return domain.PasskeyChallenge{}, invalidPasskey(errors.New("the challenge is not from this form"))
	}
	expires := time.Unix(int64(binary.BigEndian.Uint64(raw[16:])), 0).UTC()
	if !domain.WithinLifetime(y.now, expires, challengeLife) {
		return domain.PasskeyChallenge{}, errPasskeyExpired
	}
	return domain.PasskeyChallenge{Hash: raw[challengeBody:], Expires: expires}, nil
}

func (y ceremony) library() *webauthn.WebAuthn {
	return &webauthn.WebAuthn{Config: &webauthn.Config{RPID: y.host, RPOrigins: []string{y.origin}}}
}

// credentials returns the passkeys that work at this host.
func (y ceremony) credentials(passkeys []domain.Passkey) (all webauthn.Credentials) {
	for _, p := range passkeys {
		if p.Host != y.host {
			continue
		}
		c := webauthn.Credential{
			ID:        p.CredentialID,
			PublicKey: p.PublicKey,
			Flags:     webauthn.NewCredentialFlags(protocol.AuthenticatorFlags(p.Flags)),
		}
		for _, t := range p.Transports {
			c.Transport = append(c.Transport, protocol.AuthenticatorTransport(t))
		}
		all = append(all, c)
	}
	return all
}

// creationOptions returns the JSON for navigator.credentials.create. The user handle is the account's ID, which leads
// to its shard at sign-in.
func (y ceremony) creationOptions(site string, u domain.User, existing []domain.Passkey) string {
	return optionsJSON(protocol.PublicKeyCredentialCreationOptions{
		RelyingParty: protocol.RelyingPartyEntity{ID: y.host, CredentialEntity: protocol.CredentialEntity{Name: site}},
		User: protocol.UserEntity{
			ID:               protocol.URLEncodedBase64(u.ID[:]),
			DisplayName:      u.Name,
			CredentialEntity: protocol.CredentialEntity{Name: accountLabel(u.Email, u.Name)},
		},
		Challenge:             y.newChallenge(),
		Parameters:            webauthn.CredentialParametersDefault(),
		Timeout:               int(ceremonyTimeout.Milliseconds()),
		CredentialExcludeList: y.credentials(existing).CredentialDescriptors(),
		AuthenticatorSelection: protocol.AuthenticatorSelection{
			RequireResidentKey: new(true),
			ResidentKey:        protocol.ResidentKeyRequirementRequired,
			UserVerification:   protocol.VerificationRequired,
		},
	})
}

// requestOptions returns the JSON for navigator.credentials.get. Without allowed passkeys, the user can choose any.
func (y ceremony) requestOptions(allowed []domain.Passkey) string {
	return optionsJSON(protocol.PublicKeyCredentialRequestOptions{
		Challenge:          y.newChallenge(),
		RelyingPartyID:     y.host,
		Timeout:            int(ceremonyTimeout.Milliseconds()),
		AllowedCredentials: y.credentials(allowed).CredentialDescriptors(),
		UserVerification:   protocol.VerificationRequired,
	})
}

func optionsJSON(options any) string {
	b, err := json.Marshal(options)
	if err != nil {
		panic(err) // the options contain only strings, numbers and bytes
	}
	return string(b)
}

// maxPublicKey bounds a stored COSE key, in bytes. An RSA key of 8,192 bits needs about half of that.
const maxPublicKey = 2048

var knownTransports = []string{"ble", "hybrid", "internal", "nfc", "smart-card", "usb"}

// verifyRegistration checks the browser's response to creationOptions.
func (y ceremony) verifyRegistration(user domain.ID, response string) (
	p domain.Passkey, challenge domain.PasskeyChallenge, err error) {
	parsed, err := protocol.ParseCredentialCreationResponseBytes([]byte(response))
	if err != nil {
		return p, challenge, invalidPasskey(err)
	}
	text := parsed.Response.CollectedClientData.Challenge
	if challenge, err = y.openChallenge(text); err != nil {
		return p, challenge, err
	}
	session := webauthn.SessionData{
		Challenge:        text,
		UserID:           user[:],
		UserVerification: protocol.VerificationRequired,
		CredParams:       webauthn.CredentialParametersDefault(),
	}
	c, err := y.library().CreateCredential(webauthnUser{id: user}, session, parsed)
	if err == nil && len(c.PublicKey) > maxPublicKey {
		err = errors.New("the public key is too large")
	}
	if err != nil {
		return p, challenge, invalidPasskey(err)
	}
	p = domain.Passkey{
		Host:         y.host,
		CredentialID: c.ID,
		PublicKey:    c.PublicKey,
		Flags:        byte(c.Flags.ProtocolValue()),
		SignCount:    c.Authenticator.SignCount,
	}
	for _, t := range knownTransports {
		if slices.Contains(c.Transport, protocol.AuthenticatorTransport(t)) {
			p.Transports = append(p.Transports, t)
		}
	}
	return p, challenge, nil
}

// An assertion is the browser's response to requestOptions. Its challenge is valid, but its signature is unverified.
type assertion struct {
	parsed    *protocol.ParsedCredentialAssertionData
	challenge domain.PasskeyChallenge
	user      domain.ID // zero if the authenticator did not name one
}

func (y ceremony) parseAssertion(response string) (a assertion, err error) {
	if a.parsed, err = protocol.ParseCredentialRequestResponseBytes([]byte(response)); err != nil {
		return a, invalidPasskey(err)
	}
	if handle := a.parsed.Response.UserHandle; len(handle) == len(a.user) && domain.ID(handle).Slot() < domain.Slots {
		a.user = domain.ID(handle)
	}
	a.challenge, err = y.openChallenge(a.parsed.Response.CollectedClientData.Challenge)
	return a, err
}

// verifyAssertion returns the passkey that signed the assertion, with its new flags and signature counter. The users
// service checks the counter, because only it can do so atomically.
func (y ceremony) verifyAssertion(a assertion, user domain.ID, passkeys []domain.Passkey) (domain.Passkey, error) {
	i := slices.IndexFunc(passkeys, func(p domain.Passkey) bool {
		return p.Host == y.host && slices.Equal(p.CredentialID, []byte(a.parsed.RawID))
	})
	if i < 0 {
		return domain.Passkey{}, errPasskeyUnknown
	}
	session := webauthn.SessionData{
		Challenge:        a.parsed.Response.CollectedClientData.Challenge,
		UserID:           user[:],
		UserVerification: protocol.VerificationRequired,
	}
	// The library refuses a change of the backup eligibility, but password managers do change it. The flags are signed.
	p := passkeys[i]
	data := a.parsed.Response.AuthenticatorData
	p.Flags = byte(data.Flags)
	p.SignCount = data.Counter
	owner := webauthnUser{user, y.credentials([]domain.Passkey{p})}
	if _, err := y.library().ValidateLogin(owner, session, a.parsed); err != nil {
		return domain.Passkey{}, invalidPasskey(err)
	}
	return p, nil
}

// webauthnUser is what the library needs to verify a response, which involves no names.
type webauthnUser struct {
	id          domain.ID
	credentials []webauthn.Credential
}

func (u webauthnUser) WebAuthnID() []byte                         { return u.id[:] }
func (u webauthnUser) WebAuthnName() string                       { return "" }
func (u webauthnUser) WebAuthnDisplayName() string                { return "" }
func (u webauthnUser) WebAuthnCredentials() []webauthn.Credential { return u.credentials }
