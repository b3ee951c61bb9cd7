package edge

import (
	"context"
	"net/url"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// PauseOf returns how the departure of its holder affects a credential of a space. The empty slug is the whole server.
func (g *Edge) PauseOf(ctx context.Context, space string, c domain.Custody) (p domain.Pause, err error) {
	for _, holder := range [...]domain.ID{c.Holder, c.AddressedBy} {
		if holder.IsZero() {
			continue
		}

		departure, err := g.departureOf(ctx, holder, space)
		if err != nil {
			return p, domain.Wrap("gateway.PauseOf", err)
		}
		if departure != "" {
			p = domain.Pause{Holder: holder, Departure: departure}
			break
		}
	}

	if p.Departure == c.Excused && g.Now().Before(c.ExcusedUntil) {
		p.Starts = c.ExcusedUntil
	}
	return p, nil
}

// Custody describes the custody of a credential in a space. If the holder cannot be looked up, it omits the pause,
// because the response may carry a secret that is shown only once.
func (c *Call) Custody(space string, stored domain.Custody) api.Custody {
	pause, _ := c.Edge.PauseOf(c.Context(), space, stored)
	return api.CustodyOf(stored, pause)
}

// departureOf returns why a person can no longer hold a credential of a space, or "". Any ban counts against a
// credential of the whole server, because that reaches the space of the ban.
func (g *Edge) departureOf(ctx context.Context, holder domain.ID, space string) (domain.Departure, error) {
	u, err := g.holderAccount(ctx, holder)
	switch {
	case domain.KindOf(err) == domain.NotFound || u.Removed:
		return domain.HolderDeleted, nil
	case err != nil:
		return "", err
	case u.Disabled:
		return domain.HolderDisabled, nil
	}

	bans, err := g.bansOf(ctx, &Identity{User: holder, Roles: u.Roles, Suspended: u.Suspension.Until})
	switch {
	case err != nil:
		return "", err
	case slices.ContainsFunc(bans, func(s domain.Sanction) bool { return space == "" || s.Covers(space) }):
		return domain.HolderBanned, nil
	case (u.Roles | u.LapsedRoles).Has(domain.RoleOperator):
		return "", nil
	case space == "":
		return domain.HolderDemoted, nil
	}

	roles, err := g.Services.Spaces.RolesOf(ctx, holder)
	if err != nil || roles[space].Has(domain.RoleOperator) {
		return "", err
	}
	lapsed, err := g.Services.Spaces.LapsedOperatorOf(ctx, holder)
	if err != nil || slices.Contains(lapsed, space) {
		return "", err
	}
	return domain.HolderDemoted, nil
}

// knownHolder is an entry of [Edge.holders].
type knownHolder struct {
	user  domain.User
	asked time.Time
}

// holderAccount returns a holder's account. Like a session's identity, it is cached until the node hears of a change.
func (g *Edge) holderAccount(ctx context.Context, id domain.ID) (domain.User, error) {
	if cached, ok := g.holders.Load(id); ok {
		known := cached.(*knownHolder)
		_, changed := g.marks.standing(&Identity{User: id, known: known.asked})
		if !changed && g.Now().Sub(known.asked).Abs() < TokenLife && g.health.HearsOf(id) {
			return known.user, nil
		}
	}

	asked := g.Now()
	u, err := g.Services.Users.User(ctx, id)
	if err != nil {
		return u, err
	}

	// The cache has no name or address, so an erasure leaves nothing in it.
	u = domain.User{
		Roles:       u.Roles,
		LapsedRoles: u.LapsedRoles,
		Disabled:    u.Disabled,
		Removed:     u.Removed,
		Suspension:  domain.Suspension{Until: u.Suspension.Until},
	}
	if domain.StaleAllowed(ctx) == nil {
		g.holders.Store(id, &knownHolder{u, asked})
	}
	return u, nil
}

// Holder returns the person who answers for a credential that the request creates: the caller, or the holder of the
// caller's API key.
func (c *Call) Holder() (domain.ID, error) {
	if c.Caller.key.IsZero() {
		return c.Caller.User, nil
	}
	k, err := c.Edge.activeKey(c.Context(), c.Caller.key)
	return k.CustodyOf(c.Caller.key).Holder, err
}

// Credentials lists the API keys that have not expired, the webhooks that have a URL, and the apps.
func (g *Edge) Credentials(ctx context.Context) ([]domain.Credential, error) {
	all, err := g.storedCredentials(ctx)
	for i := 0; i < len(all) && err == nil; i++ {
		all[i].Pause, err = g.PauseOf(ctx, all[i].Space, all[i].Custody)
	}
	return all, domain.Wrap("gateway.Credentials", err)
}

// OperatedCredentials is [Edge.Credentials] for the spaces that the caller operates.
func (c *Call) OperatedCredentials() ([]domain.Credential, error) {
	operated, err := c.AccessibleSpaces(Operator)
	if err != nil || !operated.Any() {
		return nil, err
	}

	all, err := c.Edge.Credentials(c.Context())
	return slices.DeleteFunc(all, func(c domain.Credential) bool { return !operated.Has(c.Space) }), err
}

func (g *Edge) storedCredentials(ctx context.Context) (all []domain.Credential, err error) {
	keys, err := g.Services.Programs.APIKeys(ctx)
	if err != nil {
		return nil, err
	}
	for _, k := range slices.DeleteFunc(keys, func(k domain.APIKey) bool { return k.Over(g.Now()) }) {
		all = append(all, domain.Credential{
			Kind:      domain.CredentialKey,
			ID:        k.ID,
			Name:      k.Name,
			Space:     k.Space,
			Rotatable: true,
			Custody:   k.Custody,
		})
	}

	webhooks, err := g.Services.Webhooks.Webhooks(ctx)
	if err != nil {
		return nil, err
	}
	for i := range webhooks {
		w := &webhooks[i]
		if address, err := url.Parse(w.URL); err == nil && w.URL != "" {
			all = append(all, domain.Credential{
				Kind:      domain.CredentialWebhook,
				ID:        w.ID,
				Name:      address.Host,
				Space:     w.Space,
				Rotatable: !w.IsChat(),
				Custody:   w.Custody,
			})
		}
	}

	apps, err := g.Services.Apps.Apps(ctx)
	for _, a := range apps {
		all = append(all, domain.Credential{
			Kind:      domain.CredentialApp,
			ID:        a.ID,
			Name:      a.Name,
			Space:     a.Space,
			Rotatable: len(a.PublicKey) == 0,
			Custody:   a.Custody,
		})
	}
	return all, err
}
