package users

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// tableFactors maps a user ID to factors. It is separate from the account, which is read far more often.
const tableFactors = 'F'

// factors holds an account's TOTP secret and recovery codes. Secrets are encrypted by the gateway.
type factors struct {
	TOTP         []byte                  `cbor:"1,keyasint,omitempty"`
	LastStep     int64                   `cbor:"2,keyasint,omitempty"` // of the last accepted code
	Pending      []byte                  `cbor:"3,keyasint,omitempty"`
	PendingUntil time.Time               `cbor:"4,keyasint,omitzero"`
	Recovery     [][]byte                `cbor:"5,keyasint,omitempty"` // hashes of the unused codes
	Throttles    [throttleKinds]throttle `cbor:"6,keyasint,omitzero"`
}

func factorsKey(user domain.ID) shard.Key { return shard.KeyOf(tableFactors, user) }

func factorsOf(v *shard.View, user domain.ID) (f factors) {
	v.Get(factorsKey(user), &f)
	return f
}

var errNoFactors = domain.Errorf(domain.Conflict, "Two-factor authentication is not turned on for this account.")

func describeFactors(v *shard.View, q *byID) (domain.Factors, error) {
	a, err := find(v, q.ID)
	f := factorsOf(v, q.ID)
	return domain.Factors{
		User:          a.User,
		HasPassword:   a.Hash != "",
		TOTP:          f.TOTP,
		PendingTOTP:   f.Pending,
		PendingUntil:  f.PendingUntil,
		RecoveryCodes: len(f.Recovery),
	}, err
}

func beginTOTP(tx *shard.Tx, c *domain.ChangeFactors) (domain.UserSession, error) {
	o, a, err := ownerSession(tx, c.User, c.Session)
	if err != nil {
		return domain.UserSession{}, err
	}
	f := factorsOf(&tx.View, c.User)
	f.Pending = c.Secret
	f.PendingUntil = tx.At().Add(domain.TOTPSetupLife)
	tx.Put(factorsKey(c.User), &f)
	return sessionWithUser(&tx.View, o.Session, a.User), nil
}

func confirmTOTP(tx *shard.Tx, c *domain.ChangeFactors) (domain.UserSession, error) {
	o, a, err := ownerSession(tx, c.User, c.Session)
	if err != nil {
		return domain.UserSession{}, err
	}

	f := factorsOf(&tx.View, c.User)
	if !tx.At().Before(f.PendingUntil) {
		return domain.UserSession{}, domain.Errorf(domain.Conflict,
			"The setup of the authenticator app has expired or was already completed. Start again.")
	}
	if err := f.checkTOTP(tx, c.User, &c.Code, f.Pending, throttleSession); err != nil {
		return domain.UserSession{}, err
	}

	tx.Put(factorsKey(c.User), &factors{TOTP: f.Pending, LastStep: c.Code.Step, Recovery: c.RecoveryCodes})
	addMethod(tx, &a, &o, domain.AuthTOTP)
	return sessionWithUser(&tx.View, o.Session, a.User), nil
}

func (s *service) removeTOTP(tx *shard.Tx, c *domain.ChangeFactors) (domain.UserSession, error) {
	_, a, err := ownerSession(tx, c.User, c.Session)
	if err != nil {
		return domain.UserSession{}, err
	}
	if !a.User.Methods.Has(domain.AuthTOTP) {
		return domain.UserSession{}, domain.Errorf(domain.Conflict, "No authenticator app is set up for this account.")
	}
	tx.Put(factorsKey(c.User), &factors{Recovery: factorsOf(&tx.View, c.User).Recovery})
	s.removeMethod(tx, &a, domain.AuthTOTP)
	return s.session(&tx.View, &bySession{c.User, c.Session})
}

func replaceRecoveryCodes(tx *shard.Tx, c *domain.ChangeFactors) (domain.UserSession, error) {
	o, a, err := ownerSession(tx, c.User, c.Session)
	if err != nil {
		return domain.UserSession{}, err
	}
	if !a.User.Methods.MultiFactor() {
		return domain.UserSession{}, errNoFactors
	}
	setRecoveryCodes(tx, c.User, c.RecoveryCodes)
	return sessionWithUser(&tx.View, o.Session, a.User), nil
}

func setRecoveryCodes(tx *shard.Tx, user domain.ID, hashes [][]byte) {
	f := factorsOf(&tx.View, user)
	f.Recovery = hashes
	tx.Put(factorsKey(user), &f)
}

func verifyFactor(tx *shard.Tx, c *domain.ChangeFactors) (domain.UserSession, error) {
	o, a, err := directSession(tx, c.User, c.Session)
	if err != nil {
		return domain.UserSession{}, err
	}
	method, err := useCode(tx, c.User, &c.Code, throttleSession)
	if err != nil {
		return domain.UserSession{}, err
	}
	o.Methods |= method
	tx.Put(sessionKey(o.User, o.ID), o)
	tx.Emit(&domain.UserChanged{User: a.User}) // so that every gateway reads the session again
	return sessionWithUser(&tx.View, o.Session, a.User), nil
}

func (s *service) resetFactors(tx *shard.Tx, c *domain.ResetFactors) (domain.User, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return domain.User{}, domain.Errorf(domain.Forbidden, "Only an operator can reset two-factor authentication.")
	}

	a, err := accountToModerate(tx, c.By, c.User)
	switch {
	case err != nil:
		return domain.User{}, err
	case c.By.ID == c.User:
		return domain.User{}, errSelf
	case !a.User.Methods.MultiFactor():
		return domain.User{}, errNoFactors
	}

	eraseSecondFactors(tx, &a)
	save(tx, &a)
	s.endAll(tx, c.User, domain.ID{}) // one of them may be on the lost device
	logAccountAction(tx, c.User, c.By, domain.AccountEntry{Act: domain.ActFactorsReset})
	return a.User, nil
}

// LoseTOTP drops the TOTP secrets from a value that is restored without the cluster's keys, which encrypt them. The
// account keeps requiring a second factor, and its recovery codes keep working. lost reports whether the value had an
// active secret. Other values are returned unchanged.
func LoseTOTP(k shard.Key, value []byte) (restored []byte, lost bool, err error) {
	if k.Table() != tableFactors {
		return value, false, nil
	}
	var f factors
	if err := wire.Unmarshal(value, &f); err != nil {
		return nil, false, err
	}
	return wire.Marshal(&factors{Recovery: f.Recovery}), len(f.TOTP) > 0, nil
}

var _ domain.FactorService = Client{}

// Factors implements domain.FactorService.
func (c Client) Factors(ctx context.Context, user domain.ID) (domain.Factors, error) {
	return system.Query[domain.Factors](ctx, c.sys, Name, user.Slot(), opFactors, &byID{user})
}

func (c Client) changeFactors(ctx context.Context, op uint16, cmd domain.ChangeFactors) (domain.UserSession, error) {
	return unpack(system.Command[sessionReply](ctx, c.sys, Name, cmd.User.Slot(), op, &cmd))
}

// BeginTOTP implements domain.FactorService.
func (c Client) BeginTOTP(ctx context.Context, cmd domain.ChangeFactors) (domain.UserSession, error) {
	return c.changeFactors(ctx, opBeginTOTP, cmd)
}

// ConfirmTOTP implements domain.FactorService.
func (c Client) ConfirmTOTP(ctx context.Context, cmd domain.ChangeFactors) (domain.UserSession, error) {
	return c.changeFactors(ctx, opConfirmTOTP, cmd)
}

// RemoveTOTP implements domain.FactorService.
func (c Client) RemoveTOTP(ctx context.Context, cmd domain.ChangeFactors) (domain.UserSession, error) {
	return c.changeFactors(ctx, opRemoveTOTP, cmd)
}

// ReplaceRecoveryCodes implements domain.FactorService.
func (c Client) ReplaceRecoveryCodes(ctx context.Context, cmd domain.ChangeFactors) (domain.UserSession, error) {
	return c.changeFactors(ctx, opReplaceRecoveryCodes, cmd)
}

// VerifyFactor implements domain.FactorService.
func (c Client) VerifyFactor(ctx context.Context, cmd domain.ChangeFactors) (domain.UserSession, error) {
	return c.changeFactors(ctx, opVerifyFactor, cmd)
}

// ResetFactors implements domain.FactorService.
func (c Client) ResetFactors(ctx context.Context, cmd domain.ResetFactors) (domain.User, error) {
	u, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opResetFactors, &cmd)
	return u, err
}
