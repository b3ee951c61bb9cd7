package domain

import (
	"context"
	"time"
)

// RecoveryCodeCount is the number of recovery codes in a set.
const RecoveryCodeCount = 10

// TOTPSetupLife is how long a new TOTP secret can be confirmed.
const TOTPSetupLife = 30 * time.Minute

// After FactorFreeAttempts incorrect TOTP codes in a row, the next attempt has to wait FactorFirstDelay. Every further
// incorrect code doubles the delay, up to FactorMaxDelay.
const (
	FactorFreeAttempts = 5
	FactorFirstDelay   = 30 * time.Second
	FactorMaxDelay     = time.Hour
)

// ActFactorsReset is the act of an [AccountEntry] for [ResetFactors].
const ActFactorsReset = "factors-reset"

// Factors describes how an account signs in. It never leaves the server.
type Factors struct {
	User        User `cbor:"1,keyasint"` // User.Methods says what is enrolled
	HasPassword bool `cbor:"2,keyasint,omitempty"`
	// TOTP is the encrypted secret of the authenticator app. PendingTOTP is one that has not been confirmed yet.
	TOTP         []byte    `cbor:"3,keyasint,omitempty"`
	PendingTOTP  []byte    `cbor:"4,keyasint,omitempty"`
	PendingUntil time.Time `cbor:"5,keyasint,omitzero"`
	// RecoveryCodes is the number of unused recovery codes.
	RecoveryCodes int `cbor:"6,keyasint,omitempty"`
}

// TOTPLost reports whether the account's TOTP secret was lost because a backup was restored without its keys. The
// account still requires a second factor.
func (f *Factors) TOTPLost() bool { return f.User.Methods.Has(AuthTOTP) && len(f.TOTP) == 0 }

// A FactorCode is a TOTP or recovery code that a user has entered. Only gateways can decrypt TOTP secrets, so the
// gateway compares the code, and the users service decides whether the result counts: it throttles guesses and
// accepts each code once.
type FactorCode struct {
	// Secret is the encrypted TOTP secret that the code was compared with, and Step is the time step that matched. Step
	// is 0 if none did.
	Secret []byte `cbor:"1,keyasint,omitempty"`
	Step   int64  `cbor:"2,keyasint,omitempty"`
	// Recovery is the hash of a recovery code. If it is set, the other fields are ignored.
	Recovery []byte `cbor:"3,keyasint,omitempty"`
	// KnownBrowser means that the browser has signed in to the account before, so its failures are counted separately.
	KnownBrowser bool `cbor:"4,keyasint,omitempty"`
}

// ChangeFactors is a request from an account's owner. Each method of [FactorService] names the fields that it reads.
type ChangeFactors struct {
	Meta `cbor:"1,keyasint"`
	User ID `cbor:"2,keyasint"`
	// Session must be live. If the account has a second factor, the session must have passed one.
	Session       ID         `cbor:"3,keyasint"`
	Secret        []byte     `cbor:"4,keyasint,omitempty"` // encrypted
	Code          FactorCode `cbor:"5,keyasint,omitzero"`
	RecoveryCodes [][]byte   `cbor:"6,keyasint,omitempty"` // hashes
}

// ResetFactors removes all second factors of an account and ends its sessions. By must be another operator.
type ResetFactors struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	User ID        `cbor:"3,keyasint"`
}

// FactorService manages TOTP secrets and recovery codes.
//
// An incorrect or used code fails with [CodeSecondFactorInvalid], and a throttled attempt is Limited. RetryAfter is set
// on both if the next attempt has to wait. Recovery codes are too long to guess and are never throttled.
type FactorService interface {
	// Factors returns NotFound if there is no such account.
	Factors(ctx context.Context, user ID) (Factors, error)
	// BeginTOTP stores Secret as the pending one. The current secret stays in use.
	BeginTOTP(ctx context.Context, c ChangeFactors) (UserSession, error)
	// ConfirmTOTP activates the pending secret if Code matches it, stores RecoveryCodes, and makes the session
	// multi-factor.
	ConfirmTOTP(ctx context.Context, c ChangeFactors) (UserSession, error)
	// RemoveTOTP also deletes the recovery codes if no other second factor remains.
	RemoveTOTP(ctx context.Context, c ChangeFactors) (UserSession, error)
	// ReplaceRecoveryCodes stores RecoveryCodes. It is Conflict if the account has no second factor.
	ReplaceRecoveryCodes(ctx context.Context, c ChangeFactors) (UserSession, error)
	// VerifyFactor uses up Code and makes the session multi-factor. It accepts a session that is not multi-factor yet.
	VerifyFactor(ctx context.Context, c ChangeFactors) (UserSession, error)
	// ResetFactors is Conflict if the account has no second factor.
	ResetFactors(ctx context.Context, c ResetFactors) (User, error)
}
