package users

import (
	"bytes"
	"crypto/subtle"
	"errors"
	"fmt"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Incorrect TOTP codes are counted per account, so the limit holds across the cluster. Only a client that has passed
// the first factor gets this far. Each kind of client has a throttle of its own, so that an attacker who knows the
// password delays neither the owner's usual browser nor the owner's sessions.
type throttleKind int

const (
	throttleUnknown throttleKind = iota
	throttleKnownBrowser
	throttleSession
	throttleKinds
)

// failuresExpire is how long after its last incorrect code a throttle starts over.
const failuresExpire = 24 * time.Hour

// A throttle counts consecutive incorrect codes.
type throttle struct {
	Failures int       `cbor:"1,keyasint,omitempty"`
	Last     time.Time `cbor:"2,keyasint,omitzero"`
}

func signInThrottle(c *domain.StartSession) throttleKind {
	switch {
	case !c.Parent.IsZero():
		return throttleSession
	case c.SecondFactor.KnownBrowser:
		return throttleKnownBrowser
	}
	return throttleUnknown
}

// wait returns the time until the next attempt is allowed.
func (t *throttle) wait(now time.Time) time.Duration {
	if t.Failures < domain.FactorFreeAttempts || domain.FutureDated(t.Last, now) {
		return 0
	}
	delay := min(domain.FactorFirstDelay<<min(t.Failures-domain.FactorFreeAttempts, 20), domain.FactorMaxDelay)
	return min(delay, max(0, t.Last.Add(delay).Sub(now)))
}

func (t *throttle) fail(now time.Time) {
	if now.Sub(t.Last) > failuresExpire {
		t.Failures = 0
	}
	t.Failures++
	t.Last = now
}

// A refusal is an error whose writes must be committed. A handler's error would discard them, so [committed] moves a
// refusal into the reply, and the client turns it back into an error.
type refusal struct{ err *domain.Error }

func (r refusal) Error() string { return r.err.Error() }

// sessionReply extends the released reply of opStartSession.
type sessionReply struct {
	domain.UserSession
	Refused *domain.Error `cbor:"100,keyasint,omitempty"`
}

// committed adapts a handler that can return a refusal.
func committed[C any](fn func(*shard.Tx, *C) (domain.UserSession, error)) func(*shard.Tx, *C) (sessionReply, error) {
	return func(tx *shard.Tx, c *C) (sessionReply, error) {
		us, err := fn(tx, c)
		if r := (refusal{}); errors.As(err, &r) {
			return sessionReply{Refused: r.err}, nil
		}
		return sessionReply{UserSession: us}, err
	}
}

// unpack is the client's half of [committed].
func unpack(r sessionReply, _ domain.Position, err error) (domain.UserSession, error) {
	if err == nil && r.Refused != nil {
		err = r.Refused
	}
	return r.UserSession, err
}

var (
	errRecoveryCode = domain.CodeSecondFactorInvalid.Errorf("This recovery code is incorrect or has already been used.")
	errTOTPUsed     = domain.CodeSecondFactorInvalid.Errorf(
		"This code has already been used. Wait for your authenticator app to show the next one.")
	errNoTOTP = domain.CodeSecondFactorInvalid.Errorf(
		"No authenticator app is set up for this account. Enter a recovery code instead.")
)

// useCode accepts a TOTP or recovery code once, and returns its method.
func useCode(tx *shard.Tx, user domain.ID, code *domain.FactorCode, kind throttleKind) (domain.AuthMethods, error) {
	f := factorsOf(&tx.View, user)
	if len(code.Recovery) > 0 {
		i := slices.IndexFunc(f.Recovery, func(h []byte) bool {
			return subtle.ConstantTimeCompare(h, code.Recovery) == 1
		})
		if i < 0 {
			return 0, errRecoveryCode
		}
		f.Recovery = slices.Delete(f.Recovery, i, i+1)
		tx.Put(factorsKey(user), &f)
		return domain.AuthRecoveryCode, nil
	}
	if len(f.TOTP) == 0 {
		return 0, errNoTOTP
	}
	if err := f.checkTOTP(tx, user, code, f.TOTP, kind); err != nil {
		return 0, err
	}
	if code.Step <= f.LastStep {
		return 0, errTOTPUsed
	}

	f.LastStep = code.Step
	tx.Put(factorsKey(user), &f)
	return domain.AuthTOTP, nil
}

// checkTOTP throttles an attempt, and counts it if the code did not match the secret. A throttled attempt gets the
// same error whether or not it matched, and does not extend the delay.
func (f *factors) checkTOTP(tx *shard.Tx, user domain.ID, code *domain.FactorCode, secret []byte,
	kind throttleKind) error {
	t := &f.Throttles[kind]
	if wait := t.wait(tx.At()); wait > 0 {
		return throttled(wait)
	}
	if code.Step > 0 && bytes.Equal(code.Secret, secret) {
		*t = throttle{}
		return nil
	}
	t.fail(tx.At())
	tx.Put(factorsKey(user), f)
	return refusal{&domain.Error{
		Kind:       domain.Unauthorized,
		Code:       domain.CodeSecondFactorInvalid,
		Msg:        "Incorrect code. Check that your device's clock is correct, and try again.",
		RetryAfter: t.wait(tx.At()),
	}}
}

func throttled(wait time.Duration) error {
	msg := "Too many incorrect codes. Try again in a minute, or use a recovery code."
	if minutes := (wait + time.Minute - 1) / time.Minute; minutes > 1 {
		msg = fmt.Sprintf("Too many incorrect codes. Try again in %d minutes, or use a recovery code.", minutes)
	}
	return &domain.Error{Kind: domain.Limited, Msg: msg, RetryAfter: wait}
}

// resetThrottles lifts the delays after the owner has changed the password, which shuts out the guesser. A
// password reset must not do so: an attacker who reads the mailbox could repeat it for more guesses.
func resetThrottles(tx *shard.Tx, user domain.ID) {
	var f factors
	if tx.Get(factorsKey(user), &f) {
		clear(f.Throttles[:])
		tx.Put(factorsKey(user), &f)
	}
}
