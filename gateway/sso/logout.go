package sso

import (
	"context"
	"errors"
	"log/slog"
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/oidcclient"
)

// BackChannelLogout ends the sessions that a provider's logout token names.
func (g *Handlers) BackChannelLogout(c *edge.Call) error {
	p, err := g.provider(c)
	if err != nil {
		return err
	}

	var logout oidcclient.Logout
	token := string(c.PostArgs().Peek("logout_token"))
	err = g.call(c, p, func(ctx context.Context, client *oidcclient.Client, p oidcclient.Provider) (err error) {
		logout, err = client.VerifyLogout(ctx, p, token)
		return err
	})
	if failure, ok := errors.AsType[*oidcclient.Error](err); ok {
		g.Audit(c, slog.LevelWarn, "back-channel logout refused", domain.ID{}, slog.String("provider", p.Name),
			slog.String("why", failure.Detail))
		return c.Reply(http.StatusBadRequest, map[string]string{"error": "invalid_request"})
	}
	if err != nil {
		return err
	}

	users, err := g.Services.Identities.LogOutAtProvider(c.Context(), domain.ProviderLogout{
		Meta:    c.FreshMeta(),
		Issuer:  logout.Issuer,
		Subject: logout.Subject,
		Session: domain.ProviderSessionOf(logout.Issuer, logout.Session),
		Before:  logout.Before,
	})
	for _, user := range users {
		g.checks.remember(user, clearance{})
		g.RoleChanged(user) // the next request reads its session, even before the revocation arrives
		g.Audit(c, slog.LevelInfo, "signed out by an identity provider", user, slog.String("provider", p.Name))
	}
	return domain.Wrap("gateway.BackChannelLogout", err)
}
