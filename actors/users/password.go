package users

import (
	"crypto/subtle"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// proof is the stored record of a verification or password reset link.
type proof struct {
	Hash    []byte    `cbor:"1,keyasint"` // SHA-256 of its token
	Expires time.Time `cbor:"2,keyasint"`
	Email   string    `cbor:"3,keyasint"` // the address that the link was issued for
}

var (
	errChanged = domain.CodeSessionEnded.Errorf("Your password has changed. Sign in again.")
	errProof   = domain.CodeLinkOver.Field("token",
		"This link has expired or has already been used. Request a new one.")
	errProviderOnly = domain.Errorf(domain.Conflict,
		"This staff account uses single sign-on. To set a password, ask an operator for a password reset link.")
	errProviderDecides = domain.CodeProviderRequired.Errorf("This account uses single sign-on, and has no password reset.")
)

// setPassword changes a password, ends all sessions and starts a new one.
func (s *service) setPassword(tx *shard.Tx, c *domain.SetPassword) (domain.UserSession, error) {
	a, err := activeAccount(&tx.View, c.User)
	if err != nil {
		return domain.UserSession{}, err
	}
	if !a.unchanged(c.Old) || c.New == "" {
		return domain.UserSession{}, errChanged
	}

	start := domain.StartSession{User: c.User, PasswordHash: c.New, Parent: c.Session.Parent}
	methods, err := authenticate(tx, &start, &a)
	if err != nil {
		return domain.UserSession{}, err
	}

	resetThrottles(tx, c.User)
	c.Session.ProviderSession = providerSession(&tx.View, &c.Session) // while its parent exists
	a.Hash = c.New
	tx.Put(accountKey(c.User), a)
	s.revokeAccess(tx, c.User)
	n := s.createSession(tx, &c.Session, c.User, methods)
	return sessionWithUser(&tx.View, n, a.User), nil
}

// startProof stores the token hash of a link that is about to be emailed.
func (s *service) startProof(tx *shard.Tx, c *domain.StartProof) (domain.User, error) {
	a, err := activeAccount(&tx.View, c.User)
	if err != nil {
		return domain.User{}, domain.Errorf(domain.Forbidden, "Sign-in is not available for this account.")
	}
	life := domain.ResetLife
	if c.Kind == domain.ProveVerify {
		life = domain.VerifyLife
		if a.User.Verified {
			return domain.User{}, domain.CodeVerified.Errorf("This email address is already verified.")
		}
	}
	tx.Put(proofKey(c.User, c.Kind), proof{Hash: c.Token, Expires: tx.At().Add(life), Email: a.User.Email})
	return a.User, nil
}

// consumeProof checks a link's token, deletes its record so that it works only once, and returns the account.
func consumeProof(tx *shard.Tx, user domain.ID, k domain.ProofKind, token []byte) (account, error) {
	a, err := activeAccount(&tx.View, user)
	if err != nil {
		return account{}, errProof
	}
	var p proof
	if !tx.Get(proofKey(user, k), &p) || subtle.ConstantTimeCompare(p.Hash, token) != 1 ||
		!tx.At().Before(p.Expires) || p.Email != a.User.Email {
		return account{}, errProof
	}
	tx.Delete(proofKey(user, k))
	return a, nil
}

// userForResetToken returns the user whose password a token can reset. Expiry is checked only when the token is used.
func (s *service) userForResetToken(v *shard.View, q *byToken) (domain.User, error) {
	a, err := activeAccount(v, q.User)
	if err != nil {
		return domain.User{}, errProof
	}

	hashes := make([][]byte, 0, 2+len(a.Formers))
	for _, k := range []domain.ProofKind{domain.ProveReset, domain.ProveHandover} {
		var p proof
		v.Get(proofKey(q.User, k), &p)
		hashes = append(hashes, p.Hash)
	}

	for _, f := range a.Formers {
		hashes = append(hashes, f.Undo)
	}

	if !slices.ContainsFunc(hashes, func(h []byte) bool {
		return len(h) > 0 && subtle.ConstantTimeCompare(h, q.Token) == 1
	}) {
		return domain.User{}, errProof
	}
	return a.User, nil
}

// resetPassword sets a password with a reset link that was emailed or issued by an operator.
func (s *service) resetPassword(tx *shard.Tx, c *domain.ResetPassword) (domain.User, error) {
	if c.PasswordHash == "" {
		return domain.User{}, errProof
	}

	mailed := true
	a, err := consumeProof(tx, c.User, domain.ProveReset, c.Token)
	if err != nil {
		mailed = false
		a, err = consumeProof(tx, c.User, domain.ProveHandover, c.Token)
	}
	if err != nil {
		return domain.User{}, err
	}
	if mailed && a.User.Roles.Moderates() && a.reliesOnProvider() {
		return domain.User{}, errProviderOnly
	}
	if mailed && c.ProviderDecides {
		return domain.User{}, errProviderDecides
	}
	if !mailed {
		for i := range a.Identities {
			a.Identities[i].Released = true
		}
	}

	changed := enableEmailsOnClaim(tx, &a)
	a.Hash = c.PasswordHash
	if mailed && !a.User.Verified {
		a.User.Verified = true
		a.dropIdentities(tx, "")
		tx.Delete(proofKey(c.User, domain.ProveVerify))
		changed = true
	}
	if changed {
		tx.Emit(&domain.UserChanged{User: a.User})
	}

	tx.Put(accountKey(c.User), a)
	s.revokeAccess(tx, c.User)
	distrustPasskeys(tx, c.User)
	return a.User, nil
}

// reliesOnProvider reports whether only an identity provider protects the account. A password that is set by email
// would then bypass the provider's second factor.
func (a *account) reliesOnProvider() bool {
	return a.Hash == "" && a.User.Methods == domain.AuthOIDC
}

func (s *service) verifyEmail(tx *shard.Tx, c *domain.VerifyEmail) (domain.User, error) {
	a, err := consumeProof(tx, c.User, domain.ProveVerify, c.Token)
	if err != nil {
		return domain.User{}, err
	}
	a.User.Verified = true
	tx.Put(accountKey(c.User), a)
	tx.Emit(&domain.UserChanged{User: a.User})
	return a.User, nil
}

// revokeAccess ends everything that gives access to an account without its new password: sessions, password links and a
// pending email change. Links that undo an email change stay, or an intruder could lock the owner out for good.
func (s *service) revokeAccess(tx *shard.Tx, user domain.ID) {
	s.endAll(tx, user, domain.ID{})
	forgetAccessProofs(tx, user)
}

func deleteProofs(tx *shard.Tx, user domain.ID) {
	tx.Delete(proofKey(user, domain.ProveVerify))
	forgetAccessProofs(tx, user)
}

func forgetAccessProofs(tx *shard.Tx, user domain.ID) {
	tx.Delete(proofKey(user, domain.ProveReset))
	tx.Delete(proofKey(user, domain.ProveHandover))
	tx.Delete(proofKey(user, domain.ProveAddress))
}
