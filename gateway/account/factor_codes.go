package account

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base32"
	"log/slog"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/pquerna/otp/hotp"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/secretbox"
)

// TOTP uses the parameters that every authenticator app supports: SHA-1, six digits and 30 seconds (RFC 6238).
const (
	totpDigits = 6
	totpPeriod = 30 // seconds
	totpSkew   = 1  // time steps that the device's clock may be off
)

// A recovery code has 120 random bits, so a fast hash protects it. The hash uses no key, which lets the codes survive a
// restore without the cluster's keys. The alphabet is Crockford's, which has no letters that look like digits.
const (
	recoveryAlphabet = "0123456789abcdefghjkmnpqrstvwxyz"
	recoveryLength   = 24
	recoveryGroup    = 6
)

var (
	errCodeMissing = domain.CodeRequired.Field("code", "Enter a code.")
	errCodeFormat  = domain.CodeSecondFactorInvalid.Errorf(
		"Enter the 6-digit code from your authenticator app, or one of your recovery codes.")
	errTOTPLost = domain.CodeSecondFactorInvalid.Errorf("This site was restored from a backup, and codes from your " +
		"authenticator app no longer work. Enter a recovery code, then set up the app again.")
)

// normalizeCode removes spaces, dashes and invisible characters, converts the digits of every script to ASCII, and
// corrects the case and the letters that are mistaken for digits.
func normalizeCode(text string) string {
	return strings.Map(func(r rune) rune {
		r = unicode.ToLower(r)
		switch {
		case unicode.IsSpace(r), unicode.In(r, unicode.Dash, unicode.Cf):
			return -1
		case r == 'o':
			return '0'
		case r == 'i', r == 'l':
			return '1'
		case unicode.IsDigit(r):
			return '0' + digitValue(r)
		}
		return r
	}, text)
}

// digitValue relies on Unicode encoding decimal digits in runs from 0 to 9. Some runs follow each other directly.
func digitValue(digit rune) rune {
	first := digit
	for unicode.IsDigit(first - 1) {
		first--
	}
	return (digit - first) % 10
}

func isRecoveryCode(text string) bool { return len(normalizeCode(text)) == recoveryLength }

func hashRecoveryCode(user domain.ID, text string) []byte {
	sum := sha256.Sum256(append(user[:], normalizeCode(text)...))
	return sum[:]
}

// newRecoveryCodes returns a set of codes to show once, and the hashes to store.
func newRecoveryCodes(user domain.ID) (codes []string, hashes [][]byte) {
	encoding := base32.NewEncoding(recoveryAlphabet)
	for range domain.RecoveryCodeCount {
		var raw [recoveryLength * 5 / 8]byte
		rand.Read(raw[:]) // never fails
		code := inGroups(encoding.EncodeToString(raw[:]), recoveryGroup, "-")
		codes, hashes = append(codes, code), append(hashes, hashRecoveryCode(user, code))
	}
	return codes, hashes
}

// inGroups makes ASCII text easier to copy by hand.
func inGroups(text string, size int, separator string) string {
	return string(bytes.Join(slices.Collect(slices.Chunk([]byte(text), size)), []byte(separator)))
}

// matchTOTP returns the latest time step near now for which the secret gives the code, or 0.
func matchTOTP(secret []byte, code string, now time.Time) (matched int64) {
	key := base32.StdEncoding.EncodeToString(secret)
	current := now.Unix() / totpPeriod
	for step := current - totpSkew; step <= current+totpSkew; step++ {
		want, err := hotp.GenerateCode(key, uint64(step))
		if err == nil && subtle.ConstantTimeCompare([]byte(want), []byte(code)) == 1 {
			matched = step
		}
	}
	return matched
}

func (g *Handlers) totpBox() secretbox.Box { return secretbox.New(g.Keys.Secret(), "ticketing totp 1") }

// compareTOTP compares a code with an encrypted secret. The result must not reach the client except through the users
// service, which throttles guesses.
func (g *Handlers) compareTOTP(c *edge.Call, user domain.ID, sealed []byte, text string) domain.FactorCode {
	code := domain.FactorCode{Secret: sealed}
	if secret, ok := g.totpBox().Open(sealed, user[:]); ok {
		code.Step = matchTOTP(secret, normalizeCode(text), c.At)
	}
	return code
}

// FactorsOf returns how an account signs in.
func (g *Handlers) FactorsOf(c *edge.Call, user domain.ID) (domain.Factors, error) {
	f, err := g.Services.Factors.Factors(c.Context(), user)
	return f, domain.Wrap("gateway.FactorsOf", err)
}

// readCode prepares a TOTP or recovery code for the users service. Pass the command's outcome to reportCode.
func (g *Handlers) readCode(c *edge.Call, user domain.ID, text string) (*domain.FactorCode, error) {
	f, err := g.FactorsOf(c, user)
	switch {
	case err != nil:
		return nil, err
	case isRecoveryCode(text):
		return &domain.FactorCode{Recovery: hashRecoveryCode(user, text)}, nil
	case len(normalizeCode(text)) != totpDigits:
		return nil, errCodeFormat
	case f.TOTPLost():
		return nil, errTOTPLost
	}
	code := g.compareTOTP(c, user, f.TOTP, text)
	code.KnownBrowser = g.HasDeviceCookie(c, f.User.Email)
	return &code, nil
}

// signInCode is readCode after a first factor. It returns nil if there is no code, or if the account needs none.
func (g *Handlers) signInCode(c *edge.Call, u domain.User, text string) (*domain.FactorCode, error) {
	if text == "" || !u.Methods.MultiFactor() {
		return nil, nil
	}
	return g.readCode(c, u.ID, text)
}

// reportCode logs the outcome of a command that carried a code, and emails the owner if a recovery code was used or
// someone is guessing. code may be nil.
func (g *Handlers) reportCode(c *edge.Call, u domain.User, code *domain.FactorCode, err error) {
	e, _ := web.AsError(err)
	switch {
	case code == nil:
	case err == nil && len(code.Recovery) > 0:
		g.Audit(c, slog.LevelWarn, "recovery code used", u.ID)
		g.TellSignInChanged(c, u, "One of your recovery codes was used. Each code works only once.")
	case hasCode(err, domain.CodeSecondFactorInvalid):
		g.Audit(c, slog.LevelWarn, "second factor failed", u.ID)
		if e.RetryAfter == domain.FactorFirstDelay { // once for each series of failures
			g.tellOwner(c, u, domain.Mail{Kind: guessingMail})
		}
	}
}

// verifyCode uses up a code of the signed-in user, and makes their session multi-factor. A wrong code is an error in
// the field code.
func (g *Handlers) verifyCode(c *edge.Call, text string) error {
	code, err := g.readCode(c, c.Caller.User, text)
	if err != nil {
		return asFieldError(err)
	}
	cmd := ownChange(c)
	cmd.Code = *code
	_, err = g.Services.Factors.VerifyFactor(c.Context(), cmd)
	g.reportCode(c, domain.User{ID: c.Caller.User, Email: c.Caller.Email, Verified: c.Caller.Verified}, code, err)
	if err == nil {
		g.RoleChanged(c.Caller.User)
	}
	return asFieldError(domain.Wrap("gateway.verifyCode", err))
}

func ownChange(c *edge.Call) domain.ChangeFactors {
	return domain.ChangeFactors{Meta: c.FreshMeta(), User: c.Caller.User, Session: c.Caller.Session}
}

// asFieldError turns a wrong code into an error in the field code. Outside a sign-in, a 401 would tell the client that
// its session has ended.
func asFieldError(err error) error {
	if e, ok := web.AsError(err); ok && e.Code == domain.CodeSecondFactorInvalid {
		return domain.InvalidField("code", "%s", e.Msg)
	}
	return err
}
