package sso

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"log/slog"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/internal/oidcclient"
	"ticketing/internal/secretbox"
)

// retryAfter is how long a node has for a check that it has claimed, and so the time between checks during an outage.
const retryAfter = time.Minute

// standing is the result of [Handlers.recheck].
type standing struct {
	lapsed      *edge.OIDCProvider // requires a new sign-in
	unconfirmed *edge.OIDCProvider // has not answered for [domain.ConfirmationLife]
	next        time.Time          // when a check is due; zero if no provider decides
}

// recheck asks the providers that decide about an account again, if that is due. If one requires a new sign-in, it ends
// the account's sessions.
func (g *Handlers) recheck(c *edge.Call, user domain.ID) (s standing, err error) {
	linked, err := g.Services.Identities.Identities(c.Context(), user)
	if err != nil {
		return s, err
	}
	deciding, err := g.account.DecidingIdentities(c.Context(), &linked)
	if err != nil {
		return s, err
	}

	for i := range deciding {
		d := &deciding[i]
		if !d.Grant.Lapsed && !c.At.Before(d.NextCheck(c.At)) {
			if err := g.ask(c, linked.User, d); err != nil {
				return s, err
			}
		}

		unconfirmed := c.At.Sub(d.ConfirmedAt()) >= domain.ConfirmationLife
		if d.Grant.Lapsed || unconfirmed {
			switch last, err := g.account.IsLastOperator(c.Context(), &linked.User, &d.LinkedIdentity); {
			case err != nil:
				return s, err
			case last:
				continue
			}
		}

		if d.Grant.Lapsed {
			return standing{lapsed: d.Source}, g.endSessions(c, user, d)
		}
		if unconfirmed {
			s.unconfirmed = d.Source
		}
		if next := d.NextCheck(c.At); s.next.IsZero() || next.Before(s.next) {
			s.next = next
		}
	}
	return s, nil
}

// ask checks an identity at its provider, and stores the result, also in d. An outage only postpones the check.
func (g *Handlers) ask(c *edge.Call, u domain.User, d *account.DecidingIdentity) error {
	claimed := d.Grant
	claimed.DueAt = c.At.Add(retryAfter)
	if err := g.storeGrant(c, u.ID, d, claimed); err != nil {
		return err
	}

	token, hasToken := g.openToken(&d.LinkedIdentity)
	var confirmed *oidcclient.User
	err := g.call(c, d.Source, func(ctx context.Context, client *oidcclient.Client, p oidcclient.Provider) (err error) {
		if !hasToken { // nobody could sign in again while the provider is down
			return client.Reach(ctx, p)
		}
		confirmed, err = client.Refresh(ctx, p, d.Issuer, d.Subject, token)
		return err
	})

	failure, _ := errors.AsType[*oidcclient.Error](err)
	switch {
	case err != nil && (failure == nil || failure.Failure != oidcclient.Revoked):
		g.Audit(c, slog.LevelWarn, "identity provider not checked", u.ID, slog.String("provider", d.Provider),
			slog.String("why", err.Error()))
		return nil
	case confirmed == nil:
		why := "the provider has issued no refresh token"
		if err != nil {
			why = err.Error()
		}
		g.Audit(c, slog.LevelInfo, "identity provider requires a sign-in", u.ID, slog.String("provider", d.Provider),
			slog.String("why", why))
		return g.storeGrant(c, u.ID, d, domain.ProviderGrant{ConfirmedAt: d.ConfirmedAt(), Lapsed: true})
	}

	g.logWarnings(c, d.Source, confirmed)
	if err := g.storeGrant(c, u.ID, d, g.grantOf(confirmed, c.At)); err != nil {
		return err
	}
	return g.updateRoles(c, u, d, verified{User: confirmed, provider: d.Source})
}

// updateRoles applies the groups that a refresh has returned.
func (g *Handlers) updateRoles(c *edge.Call, u domain.User, d *account.DecidingIdentity, v verified) error {
	granted := v.granted()
	if granted == nil || (len(d.Source.Roles) == 0 && d.Roles == 0) {
		return nil
	}

	identity := v.identity()
	identity.Account = cmp.Or(identity.Account, d.Account)
	_, err := g.account.UpdateIdentity(c, u, identity, granted)
	return err
}

// storeGrant replaces the grant of d. It is Conflict if another check or a sign-in was faster.
func (g *Handlers) storeGrant(c *edge.Call, user domain.ID, d *account.DecidingIdentity,
	grant domain.ProviderGrant) error {
	grant.Serial = d.Grant.Serial
	err := g.Services.Identities.ChangeGrant(c.Context(),
		domain.ChangeGrant{Meta: c.FreshMeta(), User: user, Identity: d.ID(), Grant: grant})
	if err == nil {
		d.Grant = grant
		d.Grant.Serial++
	}
	return err
}

func (g *Handlers) endSessions(c *edge.Call, user domain.ID, d *account.DecidingIdentity) error {
	sessions, err := g.Services.Users.Sessions(c.Context(), user)
	if err != nil || len(sessions) == 0 { // an old token must not cause a write for each request
		return err
	}
	return g.Services.Identities.ChangeGrant(c.Context(),
		domain.ChangeGrant{Meta: c.FreshMeta(), User: user, Identity: d.ID(), Grant: d.Grant, EndSessions: true})
}

// needsConsent reports whether a flow should go back to the provider for a refresh token. An identity that has one does
// not, so users see the provider's question once.
func (g *Handlers) needsConsent(c *edge.Call, f *flow, u *oidcclient.User) bool {
	if !u.Grant.NeedsConsent || f.Purpose == toStepUp {
		return false
	}

	identity := domain.LinkedIdentity{Issuer: u.Issuer, Subject: u.Subject}
	owner, err := g.Services.Identities.IdentityOwner(c.Context(), identity)
	if err != nil || f.Purpose == toTest {
		return true
	}
	linked, err := g.Services.Identities.Identities(c.Context(), owner.ID)
	return err != nil || !slices.ContainsFunc(linked.Identities, func(stored domain.LinkedIdentity) bool {
		_, hasToken := g.openToken(&stored)
		return hasToken && stored.ID() == identity.ID()
	})
}

// grantOf returns the grant to store for a user whom a provider has just confirmed.
func (g *Handlers) grantOf(u *oidcclient.User, at time.Time) domain.ProviderGrant {
	life := min(cmp.Or(u.Grant.Life, domain.MaxCheckInterval), domain.MaxCheckInterval)
	grant := domain.ProviderGrant{ConfirmedAt: at, DueAt: at.Add(life)}
	if u.Grant.RefreshToken != "" {
		owner := domain.LinkedIdentity{Issuer: u.Issuer, Subject: u.Subject}
		sealed := g.tokenBox().Seal([]byte(u.Grant.RefreshToken), []byte(owner.ID()))
		grant.Token = base64.RawURLEncoding.EncodeToString(sealed)
	}
	return grant
}

// openToken returns false if there is no refresh token, or if a backup was restored without its keys.
func (g *Handlers) openToken(identity *domain.LinkedIdentity) (string, bool) {
	sealed, _ := base64.RawURLEncoding.DecodeString(identity.Grant.Token)
	token, ok := g.tokenBox().Open(sealed, []byte(identity.ID()))
	return string(token), ok
}

func (g *Handlers) tokenBox() secretbox.Box {
	return secretbox.New(g.Keys.Secret(), "ticketing OIDC refresh token 1")
}
