package control

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableApp holds single sign-on (SSO) apps: ID → App.
const tableApp = 'A'

func appKey(id domain.ID) shard.Key { return at(tableApp, id[:]) }

type byID struct {
	ID domain.ID `cbor:"1,keyasint"`
}

var errNoApp = domain.Errorf(domain.NotFound, "App not found.")

func (s *service) appHandlers() []shard.Handler {
	return []shard.Handler{shard.Command(opCreateApp, s.createApp), shard.Query(opApps, s.apps), shard.Query(opApp, s.app),
		shard.Command(opRotateApp, rotateApp), shard.Command(opEndApp, s.revokeApp)}
}

func (s *service) createApp(tx *shard.Tx, c *domain.CreateApp) (domain.App, error) {
	a := c.App
	if err := checkCredentialAdmin(c.By); err != nil {
		return a, err
	}
	if err := a.Check(); err != nil {
		return a, err
	}
	if !c.By.Operates(a.Space) {
		return a, domain.Errorf(domain.Forbidden, "Only an operator can manage API keys and SSO apps.")
	}

	limit := domain.MaxApps
	if a.Space != "" {
		if _, err := s.space(&tx.View, &bySlug{a.Space}); err != nil {
			return a, err
		}
		limit = domain.MaxSpaceApps
	}

	have, _ := s.apps(&tx.View, nil)
	if len(slices.DeleteFunc(have, func(other domain.App) bool { return other.Space != a.Space })) >= limit {
		return a, domain.Errorf(domain.Conflict, "The limit of %d apps has been reached. Revoke unused apps first.",
			limit)
	}

	a.CreatedAt = tx.At()
	a.CreatedBy = c.By.ID
	a.Custody = domain.Custody{Holder: c.By.ID}
	tx.Put(appKey(a.ID), &a)
	return a, nil
}

func (s *service) apps(v *shard.View, _ *nothing) ([]domain.App, error) {
	all := []domain.App{}
	v.Scan(at(tableApp), func(_ shard.Key, decode func(any)) bool {
		var a domain.App
		decode(&a)
		all = append(all, a)
		return true
	})
	return all, nil
}

func (s *service) app(v *shard.View, q *byID) (a domain.App, err error) {
	if !v.Get(appKey(q.ID), &a) {
		err = errNoApp
	}
	return a, err
}

func rotateApp(tx *shard.Tx, c *domain.RotateApp) (a domain.App, err error) {
	if err := checkCredentialAdmin(c.By); err != nil {
		return a, err
	}
	if err := domain.NeedsFormat(tx.Format(), domain.Format12); err != nil { // an earlier release accepts the old secret
		return a, err
	}
	if !tx.Get(appKey(c.ID), &a) || !c.By.Operates(a.Space) {
		return domain.App{}, errNoApp
	}
	if len(a.PublicKey) > 0 {
		return a, domain.Errorf(domain.Conflict, "This app has a public key. To change the key, add a new app.")
	}

	a.RotatedAt = tx.At()
	a.Custody = domain.Custody{Holder: c.By.ID}
	tx.Put(appKey(a.ID), &a)
	return a, nil
}

func (s *service) revokeApp(tx *shard.Tx, c *domain.EndApp) (struct{}, error) {
	if err := checkCredentialAdmin(c.By); err != nil {
		return struct{}{}, err
	}
	if a := new(domain.App); !tx.Get(appKey(c.ID), a) || !c.By.Operates(a.Space) {
		return struct{}{}, errNoApp
	}
	tx.Delete(appKey(c.ID))
	return struct{}{}, nil
}

// CreateApp registers an SSO app.
func (c Client) CreateApp(ctx context.Context, cmd domain.CreateApp) (domain.App, error) {
	a, _, err := system.Command[domain.App](ctx, c.sys, Name, 0, opCreateApp, &cmd)
	return a, err
}

// Apps lists the SSO apps, oldest first.
func (c Client) Apps(ctx context.Context) ([]domain.App, error) {
	return system.Query[[]domain.App](ctx, c.sys, Name, 0, opApps, &nothing{})
}

// App returns an SSO app, or NotFound if it does not exist or was revoked.
func (c Client) App(ctx context.Context, id domain.ID) (domain.App, error) {
	return system.Query[domain.App](ctx, c.sys, Name, 0, opApp, &byID{id})
}

// RotateApp replaces the shared secret of an SSO app.
func (c Client) RotateApp(ctx context.Context, cmd domain.RotateApp) (domain.App, error) {
	a, _, err := system.Command[domain.App](ctx, c.sys, Name, 0, opRotateApp, &cmd)
	return a, err
}

// EndApp revokes an SSO app, so that it can no longer sign users in.
func (c Client) EndApp(ctx context.Context, cmd domain.EndApp) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opEndApp, &cmd)
	return err
}
