package edge

import (
	"context"
	"time"

	"ticketing/domain"
)

// Programs manages API keys.
type Programs interface {
	// APIKeys lists all keys.
	APIKeys(ctx context.Context) ([]domain.APIKey, error)
	// CreateKey, RotateKey and EndKey are Forbidden for non-operators. Their changes take effect immediately on this
	// node, and within five seconds on all nodes.
	CreateKey(ctx context.Context, c domain.CreateKey) (domain.APIKey, error)
	RotateKey(ctx context.Context, c domain.RotateKey) (domain.APIKey, error)
	EndKey(ctx context.Context, c domain.EndKey) error
	// ChangeCredential and RecordCustody also change apps.
	ChangeCredential(ctx context.Context, c domain.ChangeCredential) error
	RecordCustody(ctx context.Context, c domain.RecordCustody) error
	// KeyOf looks up a key by the digest of its secret and records the use. It returns NotFound for an unknown key. It
	// runs on every request with an API key, so it answers from local state whenever possible.
	KeyOf(ctx context.Context, text domain.Digest) (domain.APIKey, error)

	// CachedKey returns an API key as this node last read it, without waiting for a leader.
	CachedKey(text domain.Digest) (domain.APIKey, bool)
}

// ForKey marks a request that authenticated with an API key instead of a signed token.
const ForKey Use = "ticketing/key"

// HasScope reports whether an API key has a scope besides that of its request's route. A session has them all.
func (who *Identity) HasScope(scope domain.Scopes) bool {
	return who.key.IsZero() || who.scopes.Has(scope)
}

// authenticateKey authenticates an API key, and gives it the roles that its scopes grant on the request's route.
func (g *Edge) authenticateKey(c *Call, text []byte) (*Identity, error) {
	k, hash, err := g.keyOf(c.Context(), text)
	if err != nil {
		return nil, err
	}
	if c.staleUsed != nil && c.staleUsed() { // the key may be revoked, so it must not read anything newer
		if err := g.CheckSiteConfirmed(); err != nil {
			return nil, err
		}
	}

	lesser := k.Space != "" && k.Scopes.Has(c.Route.LesserScope)
	if need := c.Route.Scope; !k.Scopes.Has(need) && !lesser {
		code := need.Lacking()
		if need == 0 {
			return nil, code.Errorf("This operation requires a signed-in user and cannot be called with an API key.")
		}
		return nil, code.Errorf("API key %s does not have the %s scope.", k.Name, need.Names()[0])
	}

	if !c.Route.WhilePaused {
		if err := g.checkUnpaused(c.Context(), &k, hash); err != nil {
			return nil, err
		}
	}

	account, err := g.accountOf(c, k.ID)
	if err != nil {
		return nil, err
	}

	who := *account
	who.Roles = k.Scopes.Roles(c.Route.Scope)
	who.key = hash
	who.scopes = k.Scopes
	who.Expires = k.ExpiresAt
	if c.Route.Access == Operator { // an operator granted the route's scope
		who.Roles |= domain.RoleOperator
	}
	if k.Space != "" {
		who.home = k.Space
		who.atHome = who.Roles
		who.Roles = domain.RoleUser
	}
	return &who, nil
}

// checkUnpaused refuses a secret of an API key whose holder has left.
func (g *Edge) checkUnpaused(ctx context.Context, k *domain.APIKey, hash domain.Digest) error {
	pause, err := g.PauseOf(ctx, k.Space, k.CustodyOf(hash))
	if pause.InEffect() {
		return domain.CodeKeyPaused.Errorf(
			"API key %s is paused, because the person who held its secret has left. An operator can adopt or rotate it.",
			k.Name)
	}
	return err
}

// CheckUnpaused refuses a paused API key, for the part of a [Route.WhilePaused] route that such a key cannot use.
func (c *Call) CheckUnpaused() error {
	if c.Caller.key.IsZero() {
		return nil
	}

	k, err := c.Edge.activeKey(c.Context(), c.Caller.key)
	if err != nil {
		return err
	}
	return c.Edge.checkUnpaused(c.Context(), &k, c.Caller.key)
}

// KeyScopes returns the scopes of the caller's API key, or 0 if the caller is a person.
func (c *Call) KeyScopes() (domain.Scopes, error) {
	if c.Caller == nil || c.Caller.key.IsZero() {
		return 0, nil
	}
	k, err := c.Edge.activeKey(c.Context(), c.Caller.key)
	return k.Scopes, err
}

// keyOf validates the format of an API key and looks it up. It also returns the digest of text.
func (g *Edge) keyOf(ctx context.Context, text []byte) (domain.APIKey, domain.Digest, error) {
	hash, whole := domain.HashKey(string(text))
	if !whole {
		return domain.APIKey{}, hash, domain.CodeKeyMistyped.Errorf(
			"Malformed API key: a character is wrong or missing.")
	}

	k, err := g.activeKey(ctx, hash)
	return k, hash, err
}

func (g *Edge) activeKey(ctx context.Context, hash domain.Digest) (domain.APIKey, error) {
	k, err := g.Services.Programs.KeyOf(ctx, hash)
	switch {
	case domain.KindOf(err) == domain.NotFound:
		return k, domain.CodeKeyUnknown.Errorf("Unknown API key. An operator may have revoked it.")
	case err != nil:
		return k, domain.Wrap("gateway.key", err)
	case k.Over(g.Now()):
		return k, domain.CodeKeyExpired.Errorf("This API key expired on %s.",
			k.ExpiresAt.UTC().Format("2 January 2006"))
	}
	return k, nil
}

// accountOf returns the current identity of an API key's account, from the token cache if that is up to date.
func (g *Edge) accountOf(c *Call, id domain.ID) (*Identity, error) {
	sum := g.Tokens.sum(ForKey, id[:])
	if known := g.Tokens.cached(sum); known != nil && g.Now().Before(known.Expires) && c.knowsRevocations(id) {
		if _, changed := g.marks.standing(known); !changed {
			return known, nil
		}
	}

	asked := g.Now()
	u, err := g.Services.Users.User(c.Context(), id)
	if err != nil {
		return nil, domain.Wrap("gateway.accountOf", err)
	}
	if u.Disabled || u.Removed {
		return nil, domain.CodeAccountDisabled.Errorf("An operator has disabled the account for this API key.")
	}

	fresh := &Identity{
		User:      id,
		Session:   id,
		Email:     u.Email,
		Name:      u.Name,
		Suspended: u.Suspension.Until,
		known:     asked,
		Challenge: u.Challenge,
		Approval:  u.SignUpReview.State,
		Expires:   asked.Add(TokenLife),
		Handle:    u.Handle,
	}
	if !c.IsStale() {
		g.Tokens.remember(sum, fresh)
	}
	return fresh, nil
}

// standing reports whether an identity's session was revoked, and whether its user has changed since the identity was
// loaded. An API key has no session to revoke.
func (g *Edge) standing(u Use, id *Identity) (ended, changed bool) {
	ended, changed = g.marks.standing(id)
	return ended && u != ForKey, changed
}

// checkKeyActive returns the reason to end a stream that was opened with an API key, or nil if the key is still valid.
func (g *Edge) checkKeyActive(ctx context.Context, key domain.Digest) error {
	k, err := g.activeKey(ctx, key)
	if err == nil {
		err = g.checkUnpaused(ctx, &k, key)
	}

	switch domain.KindOf(err) {
	case domain.OK:
		return nil
	case domain.Unavailable:
		return errStopping // unknown; the client reconnects and is authenticated again
	}
	return errSessionOver
}

// presentsKey reports whether a header alone shows a key with one of the scopes: an early hint for limits, not
// a permission. It prefers the cache, because it runs before the request's own timeout is known.
func (g *Edge) presentsKey(text []byte, scopes domain.Scopes) bool {
	hash, _ := domain.HashKey(string(text))
	if k, found := g.Services.Programs.CachedKey(hash); found {
		return k.Scopes&scopes != 0 && !k.Over(g.Now())
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	k, _, err := g.keyOf(ctx, text)
	return err == nil && k.Scopes&scopes != 0
}
