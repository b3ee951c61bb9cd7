package users

import (
	"bytes"
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// providerSession returns the provider's session that a new session belongs to, or "".
func providerSession(v *shard.View, c *domain.StartSession) string {
	from := c.Parent
	if c.Code != nil {
		from = c.Code.Session
	}
	if c.ProviderSession != "" || from.IsZero() {
		return c.ProviderSession
	}

	var parent session
	v.Get(sessionKey(c.User, from), &parent)
	return parent.ProviderSession
}

// logOutAtProvider ends the sessions that began with the provider's session, or with any of the user's if the logout
// names none. The account's other sessions then depend on a new check, if the provider decides about the account.
func (s *service) logOutAtProvider(tx *shard.Tx, c *domain.ProviderLogout) (struct{}, error) {
	a, err := find(&tx.View, c.User)
	if err != nil {
		return struct{}{}, nil
	}

	for _, o := range s.sessions(tx, c.User) {
		named := o.ProviderSession == c.Session && c.Session != ""
		if c.Session == "" || o.ProviderSession == "" { // an earlier release has recorded none
			named = o.Methods.Has(domain.AuthOIDC) || o.ProviderSession != ""
		}
		if named && o.StartedAt.Before(c.Before) {
			s.deleteSession(tx, o.Session)
		}
	}

	for i := range a.Identities {
		identity := &a.Identities[i]
		if identity.Issuer != c.Issuer || (c.Subject != "" && identity.Subject != c.Subject) ||
			!identity.ConfirmedAt().Before(c.Before) {
			continue
		}

		identity.Grant.DueAt = time.Time{}
		identity.Grant.Lapsed = identity.Grant.Token == ""
		identity.Grant.Serial++
		tx.Put(accountKey(c.User), a)
	}
	return struct{}{}, nil
}

type providerSessionQuery struct {
	Session string    `cbor:"1,keyasint"`
	From    shard.Key `cbor:"2,keyasint,omitempty"`
}

// providerSessionRows is how many rows one query reads, which takes the shard a few milliseconds.
const providerSessionRows = 10_000

// findProviderSession lists the users of a provider's session. Few providers omit the subject from a logout, so this
// scan replaces an index that every sign-in would have to write.
func findProviderSession(v *shard.View, q *providerSessionQuery) (page shard.ListingPage[domain.ID], _ error) {
	rows := v.Scanner(nil)
	defer rows.Close()

	wanted := []byte(q.Session)
	left := providerSessionRows
	rows.Scan(nil, q.From, func(k shard.Key, value []byte) bool {
		if left == 0 {
			page.Next = bytes.Clone(k)
			return false
		}
		left--

		if k.Table() == tableSession && bytes.Contains(value, wanted) {
			var o session
			rows.Decode(k, value, &o)
			if o.ProviderSession == q.Session {
				page.Items = append(page.Items, o.User)
			}
		}
		return true
	})
	return page, nil
}

// LogOutAtProvider implements domain.IdentityService.
func (c Client) LogOutAtProvider(ctx context.Context, cmd domain.ProviderLogout) ([]domain.ID, error) {
	users, err := c.usersOfLogout(ctx, &cmd)
	for i := 0; i < len(users) && err == nil; i++ {
		one := cmd
		one.Meta = domain.Meta{At: cmd.At}
		one.User = users[i]
		_, _, err = system.Command[struct{}](ctx, c.sys, Name, one.User.Slot(), opProviderLogout, &one)
	}
	return users, err
}

func (c Client) usersOfLogout(ctx context.Context, cmd *domain.ProviderLogout) (users []domain.ID, err error) {
	if cmd.Subject != "" {
		identity := domain.LinkedIdentity{Issuer: cmd.Issuer, Subject: cmd.Subject}
		l, err := c.lookUpIdentity(ctx, identity.ID())
		if l.linked {
			users = append(users, l.user.ID)
		}
		return users, err
	}

	slots := domain.Slot(domain.Slots / len(c.sys.Shards(Name)))
	for first := domain.Slot(0); first < domain.Slots; first += slots {
		for q, more := (providerSessionQuery{Session: cmd.Session}), true; more; more = q.From != nil {
			page, err := system.Query[shard.ListingPage[domain.ID]](ctx, c.sys, Name, first, opProviderSessions, &q)
			if err != nil {
				return nil, err
			}
			users = append(users, page.Items...)
			q.From = page.Next
		}
	}
	return slices.Compact(users), nil
}
