package integrations

import (
	"log/slog"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// credentialVerbs are those of the actions in the audit log.
var credentialVerbs = map[domain.CredentialAction]string{
	domain.AdoptCredential:   "adopt",
	domain.EndPreviousSecret: "end_previous",
}

// operatedCredential finds an API key, a webhook or an app, and returns the caller as the operator of its space.
func (g *Handlers) operatedCredential(c *edge.Call, id domain.ID) (found domain.Credential, by domain.Principal,
	err error) {
	all, err := c.OperatedCredentials()
	if err != nil {
		return found, by, err
	}

	i := slices.IndexFunc(all, func(c domain.Credential) bool { return c.ID == id })
	if i < 0 {
		return found, by, edge.NotFound()
	}
	by, err = appOperator(c, all[i].Space)
	return all[i], by, err
}

// Adopt makes the caller the holder of an API key, a webhook or an app.
func (g *Handlers) Adopt(c *edge.Call) error { return g.serveChange(c, domain.AdoptCredential) }

// EndPreviousSecret ends the overlap after the rotation of an API key or a webhook.
func (g *Handlers) EndPreviousSecret(c *edge.Call) error {
	return g.serveChange(c, domain.EndPreviousSecret)
}

func (g *Handlers) serveChange(c *edge.Call, action domain.CredentialAction) error {
	id, meta, err := c.Command(nil)
	if err != nil {
		return err
	}
	return c.NoContent(g.changeCredential(c, domain.ChangeCredential{Meta: meta, ID: id, Action: action}))
}

// AdoptForm is [Handlers.Adopt] for every page that lists credentials.
func (g *Handlers) AdoptForm(c *edge.Call) error {
	return g.serveChangeForm(c, domain.AdoptCredential, "adopted")
}

// EndPreviousSecretForm is [Handlers.EndPreviousSecret] for the pages of keys and webhooks.
func (g *Handlers) EndPreviousSecretForm(c *edge.Call) error {
	return g.serveChangeForm(c, domain.EndPreviousSecret, "previous-ended")
}

func (g *Handlers) serveChangeForm(c *edge.Call, action domain.CredentialAction, done string) error {
	id, f, meta, err := web.ItemCommandForm(c)
	if err != nil {
		return err
	}
	if err := g.changeCredential(c, domain.ChangeCredential{Meta: meta, ID: id, Action: action}); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, g.SafeNext(f.Get("next")), done)
}

func (g *Handlers) changeCredential(c *edge.Call, cmd domain.ChangeCredential) error {
	if err := c.RequireFormat(cmd.Format()); err != nil {
		return err
	}
	found, by, err := g.operatedCredential(c, cmd.ID)
	if err != nil {
		return err
	}

	cmd.By = by
	action := string(found.Kind) + "." + credentialVerbs[cmd.Action]
	c.AuditAction(action)
	c.AuditTarget(string(found.Kind), found.ID.String())
	c.AuditSpace(found.Space)

	switch {
	case found.Kind == domain.CredentialWebhook:
		c.AuditDetail("host", found.Name)
		err = g.Services.Webhooks.ChangeCredential(c.Context(), cmd)
	case found.Kind == domain.CredentialApp && cmd.Action == domain.EndPreviousSecret:
		return domain.Errorf(domain.Conflict, "An app has no previous secret, because a rotation ends it at once.")
	default:
		c.AuditDetail("name", found.Name)
		err = g.Services.Programs.ChangeCredential(c.Context(), cmd)
	}
	if err != nil {
		return domain.Wrap("gateway.changeCredential", err)
	}

	g.Audit(c, slog.LevelWarn, "credential changed", c.Caller.User, slog.String("action", action),
		slog.String("credential", found.ID.String()))
	return nil
}
