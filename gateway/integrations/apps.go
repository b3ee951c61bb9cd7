package integrations

import (
	"cmp"
	"encoding/pem"
	"log/slog"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
)

func appOf(c *edge.Call, a *domain.App) *api.App {
	out := &api.App{
		ID:        a.ID,
		Name:      a.Name,
		Claims:    edge.OrEmpty(a.Claims),
		CreatedAt: a.CreatedAt.UTC(),
		CreatedBy: a.CreatedBy,
		Space:     a.Space,
		Custody:   c.Custody(a.Space, a.Custody),
	}
	if len(a.PublicKey) > 0 {
		out.PublicKey = string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: a.PublicKey}))
	}
	return out
}

// apps lists the apps of the spaces that the caller operates.
func (g *Handlers) apps(c *edge.Call) ([]domain.App, error) {
	operated, err := c.AccessibleSpaces(edge.Operator)
	if err != nil {
		return nil, err
	}
	all, err := g.Services.Apps.Apps(c.Context())
	return slices.DeleteFunc(all, func(a domain.App) bool { return !operated.Has(a.Space) }), err
}

// appOperator returns the caller as the operator of a space. The empty slug stands for the whole server.
func appOperator(c *edge.Call, space string) (domain.Principal, error) {
	who, err := c.In(space)
	switch {
	case domain.KindOf(err) == domain.NotFound:
		return domain.Principal{}, domain.InvalidField("space", "Space not found.")
	case err != nil:
		return domain.Principal{}, err
	case !who.Principal().Operates(space):
		return domain.Principal{}, domain.Errorf(domain.Forbidden, "")
	}
	return who.Principal(), nil
}

// ListApps lists the SSO apps, oldest first.
func (g *Handlers) ListApps(c *edge.Call) error {
	apps, err := g.apps(c)
	if err != nil {
		return domain.Wrap("gateway.listApps", err)
	}
	out := api.List[*api.App]{Items: make([]*api.App, len(apps))}
	for i := range apps {
		out.Items[i] = appOf(c, &apps[i])
	}
	return c.Reply(200, out)
}

// CreateApp registers an SSO app.
func (g *Handlers) CreateApp(c *edge.Call) error {
	var in api.NewApp
	if err := c.JSON(&in); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	out, err := g.createApp(c, meta, in)
	if err != nil {
		return err
	}
	return c.Reply(201, out)
}

func (g *Handlers) createApp(c *edge.Call, meta domain.Meta, in api.NewApp) (*api.App, error) {
	by, err := appOperator(c, in.Space)
	claims := []string{domain.ClaimName, domain.ClaimEmail}
	if err == nil && in.Space != "" {
		claims = []string{domain.ClaimName}
		err = nil
	}
	if err != nil {
		return nil, err
	}
	if in.Claims != nil {
		claims = in.Claims
	}
	a := domain.App{ID: c.NewID(0, meta), Name: in.Name, Claims: claims, Space: in.Space}
	if in.PublicKey != "" {
		if b, _ := pem.Decode([]byte(in.PublicKey)); b != nil {
			a.PublicKey = b.Bytes
		}
		if err := account.CheckAppKey(a.PublicKey); err != nil {
			return nil, err
		}
	}
	a, err = g.Services.Apps.CreateApp(c.Context(), domain.CreateApp{Meta: meta, By: by, App: a})
	if err != nil {
		return nil, domain.Wrap("gateway.createApp", err)
	}
	g.Audit(c, slog.LevelWarn, "app created", c.Caller.User, slog.String("app", a.ID.String()))
	return g.appWithSecret(c, &a), nil
}

func (g *Handlers) appWithSecret(c *edge.Call, a *domain.App) *api.App {
	out := appOf(c, a)
	if len(a.PublicKey) == 0 {
		out.Secret = g.account.AppSecret(a)
	}
	return out
}

// RotateApp gives an SSO app a new shared secret. The old one stops working at once.
func (g *Handlers) RotateApp(c *edge.Call) error {
	id, meta, err := c.Command(nil)
	if err != nil {
		return err
	}
	return c.Respond(g.rotateApp(c, meta, id))
}

func (g *Handlers) rotateApp(c *edge.Call, meta domain.Meta, id domain.ID) (*api.App, error) {
	if err := c.RequireFormat(domain.Format12); err != nil {
		return nil, err
	}
	_, by, err := g.operatedCredential(c, id)
	if err != nil {
		return nil, err
	}

	a, err := g.Services.Apps.RotateApp(c.Context(), domain.RotateApp{Meta: meta, By: by, ID: id})
	if err != nil {
		return nil, domain.Wrap("gateway.rotateApp", err)
	}
	g.Audit(c, slog.LevelWarn, "app secret rotated", c.Caller.User, slog.String("app", id.String()))
	return g.appWithSecret(c, &a), nil
}

// EndApp revokes an SSO app, so that it can no longer sign users in.
func (g *Handlers) EndApp(c *edge.Call) error {
	id, meta, err := c.Command(nil)
	if err != nil {
		return err
	}
	return c.NoContent(g.revokeApp(c, meta, id))
}

func (g *Handlers) revokeApp(c *edge.Call, meta domain.Meta, id domain.ID) error {
	by := c.Caller.Principal()
	apps, err := g.apps(c)
	i := slices.IndexFunc(apps, func(a domain.App) bool { return a.ID == id })
	if i >= 0 {
		c.AuditSpace(apps[i].Space)
	}
	if !c.Self().Roles.Has(domain.RoleOperator) {
		if i < 0 {
			return cmp.Or(err, domain.Errorf(domain.NotFound, "App not found."))
		}
		if by, err = appOperator(c, apps[i].Space); err != nil {
			return err
		}
	}
	if err := g.Services.Apps.EndApp(c.Context(), domain.EndApp{Meta: meta, By: by, ID: id}); err != nil {
		return domain.Wrap("gateway.revokeApp", err)
	}
	g.Audit(c, slog.LevelWarn, "app ended", c.Caller.User, slog.String("app", id.String()))
	return nil
}
