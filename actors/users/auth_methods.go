package users

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

var (
	errSecondFactor = domain.CodeSecondFactorRequired.Errorf(
		"This account uses two-factor authentication. Enter a code from your authenticator app or a recovery code.")
	errLastMethod = domain.Errorf(domain.Conflict,
		"You cannot remove your only way to sign in. Add another sign-in method first.")
	errOwnSession = domain.Errorf(domain.Forbidden,
		"You are signed in through another site. Sign in here directly to change your sign-in methods.")
)

// firstFactors returns the methods with which a sign-in to the account can begin.
func (a *account) firstFactors() domain.AuthMethods {
	m := a.User.Methods & (domain.AuthPasskey | domain.AuthOIDC)
	if a.Hash != "" {
		m |= domain.AuthPassword
	}
	if a.Foreign != "" {
		m |= domain.AuthApp
	}
	return m
}

// keepsWayIn refuses to remove the methods if the account could not sign in without them.
func (a *account) keepsWayIn(without domain.AuthMethods) error {
	if a.firstFactors()&^without == 0 {
		return errLastMethod
	}
	return nil
}

// authenticate returns the methods of a session that is about to start, and refuses the session if the account's
// second factor is missing. A wrong code is a [refusal].
func authenticate(tx *shard.Tx, c *domain.StartSession, a *account) (domain.AuthMethods, error) {
	methods, err := provenMethods(tx, c)
	if err != nil {
		return 0, err
	}
	// The account may have lost the method while the sign-in was waiting for its second step.
	if (c.Methods &^ a.User.Methods).Has(domain.AuthOIDC | domain.AuthPasskey) {
		return 0, errNoUser
	}
	if c.SecondFactor != nil {
		method, err := useCode(tx, c.User, c.SecondFactor, signInThrottle(c))
		return methods | method, err
	}

	// Two kinds of session are exempt, and neither has staff rights or can change sign-in methods. An SSO app
	// authenticates the accounts that it has created. A widget session is approved by a live session.
	exempt := (!c.App.IsZero() && a.Foreign != "") || (c.Code != nil && !c.Scope.IsZero())
	if a.User.Methods.MultiFactor() && !methods.MultiFactor() && !exempt {
		return 0, errSecondFactor
	}
	return methods, nil
}

// provenMethods returns the methods that the gateway has verified, and those of the parent session. A gateway cannot
// vouch for a code: only useCode accepts one.
func provenMethods(tx *shard.Tx, c *domain.StartSession) (domain.AuthMethods, error) {
	methods := c.Methods &^ (domain.AuthTOTP | domain.AuthRecoveryCode)
	if c.PasswordHash != "" {
		methods |= domain.AuthPassword
	}
	if !c.App.IsZero() {
		methods |= domain.AuthApp
	}
	if c.Parent.IsZero() {
		return methods, nil
	}
	parent, _, err := activeSession(tx, c.User, c.Parent)
	return methods | parent.Methods, err
}

// directSession finds a live session that is neither an SSO app's nor a widget's.
func directSession(tx *shard.Tx, user, id domain.ID) (session, account, error) {
	o, a, err := activeSession(tx, user, id)
	if err == nil && (!o.App.IsZero() || !o.Scope.IsZero()) {
		err = errOwnSession
	}
	return o, a, err
}

// ownerSession finds a session that may change its account's sign-in methods.
func ownerSession(tx *shard.Tx, user, id domain.ID) (session, account, error) {
	o, a, err := directSession(tx, user, id)
	if err == nil && a.User.Methods.MultiFactor() && !o.Methods.MultiFactor() {
		err = errSecondFactor
	}
	return o, a, err
}

// addMethod records that the account has enrolled a method, and that the session has just proved it.
func addMethod(tx *shard.Tx, a *account, o *session, method domain.AuthMethods) {
	a.User.Methods |= method
	o.Methods |= method
	tx.Put(sessionKey(o.User, o.ID), *o)
	save(tx, a) // the event also makes every gateway read the session again
}

// removeMethod records that the account no longer has a method. With the last second factor, the recovery codes are
// deleted and the account's sessions stop being multi-factor.
func (s *service) removeMethod(tx *shard.Tx, a *account, method domain.AuthMethods) {
	a.User.Methods &^= method
	save(tx, a)
	if a.User.Methods.MultiFactor() {
		return
	}
	tx.Delete(factorsKey(a.User.ID))
	const local = domain.AuthSecondFactors &^ domain.AuthProviderMFA
	for _, o := range s.sessions(tx, a.User.ID) {
		if o.Methods.Has(local) {
			o.Methods &^= local
			tx.Put(sessionKey(o.User, o.ID), o)
		}
	}
}

// eraseSecondFactors deletes the secrets and credentials of all second factors.
func eraseSecondFactors(tx *shard.Tx, a *account) {
	tx.Delete(factorsKey(a.User.ID))
	tx.Delete(passkeysKey(a.User.ID))
	a.User.Methods &^= domain.AuthSecondFactors
}
