package users

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// nextGrant returns the grant of an identity after an update. Google issues a refresh token only at the first sign-in,
// so a sign-in without one keeps the stored token.
func nextGrant(stored, signIn domain.ProviderGrant) domain.ProviderGrant {
	if signIn.ConfirmedAt.IsZero() {
		return stored
	}
	if signIn.Token == "" {
		signIn.Token = stored.Token
	}
	signIn.Serial = stored.Serial + 1
	return signIn
}

func (s *service) changeGrant(tx *shard.Tx, c *domain.ChangeGrant) (struct{}, error) {
	a, err := activeAccount(&tx.View, c.User)
	if err != nil {
		return struct{}{}, err
	}

	i := a.identityIndex(c.Identity)
	if i < 0 {
		return struct{}{}, errNoIdentity
	}
	if a.Identities[i].Grant.Serial != c.Grant.Serial {
		return struct{}{}, domain.Errorf(domain.Conflict, "The identity has been checked in the meantime.")
	}

	a.Identities[i].Grant = c.Grant
	a.Identities[i].Grant.Serial++
	tx.Put(accountKey(c.User), a)
	if c.EndSessions {
		s.endAll(tx, c.User, domain.ID{})
	}
	return struct{}{}, nil
}

// ChangeGrant implements domain.IdentityService.
func (c Client) ChangeGrant(ctx context.Context, cmd domain.ChangeGrant) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opChangeGrant, &cmd)
	return err
}
