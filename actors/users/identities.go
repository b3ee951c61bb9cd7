package users

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

var errNoIdentity = domain.Errorf(domain.NotFound, "This identity is not linked to your account.")

func (a *account) identityIndex(id string) int {
	return slices.IndexFunc(a.Identities, func(i domain.LinkedIdentity) bool { return i.ID() == id })
}

func listIdentities(v *shard.View, q *byID) (domain.LinkedIdentities, error) {
	a, err := find(v, q.ID)
	return domain.LinkedIdentities{User: a.User, Identities: a.Identities, MappedRoles: a.MappedRoles}, err
}

// addIdentity adds an identity without roles. Only updateIdentity grants them, so that each grant is logged.
func (a *account) addIdentity(tx *shard.Tx, identity domain.LinkedIdentity) {
	identity.Roles = 0
	identity.Grant = domain.ProviderGrant{}
	identity.LinkedAt = tx.At()
	a.Identities = append(a.Identities, identity)
	a.User.Methods |= domain.AuthOIDC
}

func linkIdentity(tx *shard.Tx, c *domain.LinkIdentity) (domain.User, error) {
	o, a, err := ownerSession(tx, c.User, c.Session)
	if err != nil || a.identityIndex(c.Identity.ID()) >= 0 {
		return a.User, err
	}
	if len(a.Identities) >= domain.MaxLinkedIdentities {
		return a.User, domain.Errorf(domain.Conflict, "You can link at most %d accounts. Unlink one first.",
			domain.MaxLinkedIdentities)
	}
	a.addIdentity(tx, c.Identity)
	addMethod(tx, &a, &o, domain.AuthOIDC)
	return a.User, nil
}

func updateIdentity(tx *shard.Tx, c *domain.UpdateIdentity) (domain.User, error) {
	a, err := activeAccount(&tx.View, c.User)
	if err != nil {
		return a.User, err
	}

	i := a.identityIndex(c.Identity.ID())
	if i < 0 {
		return a.User, errNoIdentity
	}

	next := c.Identity
	before := a.User
	next.LinkedAt = a.Identities[i].LinkedAt
	next.Released = a.Identities[i].Released
	next.Grant = nextGrant(a.Identities[i].Grant, next.Grant)
	next.RolesUntil = tx.At().Add(domain.MappedRoleLife)
	if c.KeepRoles {
		next.Roles = a.Identities[i].Roles
		next.RolesUntil = a.Identities[i].RolesUntil
	} else {
		a.User.LapsedRoles = 0
	}
	a.Identities[i] = next
	a.mapRoles(tx, next.Provider)
	tx.Put(accountKey(c.User), a)
	if a.User.Roles != before.Roles || a.User.LapsedRoles != before.LapsedRoles {
		tx.Emit(&domain.UserChanged{User: a.User})
	}
	return a.User, nil
}

func unlinkIdentity(tx *shard.Tx, c *domain.UnlinkIdentity) (domain.User, error) {
	_, a, err := ownerSession(tx, c.User, c.Session)
	if err != nil {
		return a.User, err
	}

	i := a.identityIndex(c.Identity)
	if i < 0 {
		return a.User, errNoIdentity
	}

	provider := a.Identities[i].Provider
	a.Identities = slices.Delete(a.Identities, i, i+1)
	var unusable domain.AuthMethods
	if !slices.ContainsFunc(a.Identities, func(i domain.LinkedIdentity) bool {
		return slices.Contains(c.Providers, i.Provider)
	}) {
		unusable = domain.AuthOIDC
	}
	if c.PasswordsOff && !(a.User.Roles &^ a.MappedRoles).Has(domain.RoleOperator) {
		unusable |= domain.AuthPassword
	}
	if err := a.keepsWayIn(unusable); err != nil {
		return a.User, err
	}

	a.mapRoles(tx, provider)
	save(tx, &a)
	return a.User, nil
}

// expireMappedRoles removes the roles that no provider has confirmed for [domain.MappedRoleLife].
func (a *account) expireMappedRoles(tx *shard.Tx) {
	for i, identity := range a.Identities {
		if identity.Roles != 0 && !tx.At().Before(identity.RolesUntil) {
			before := a.User.Roles
			a.Identities[i].Roles = 0
			a.mapRoles(tx, identity.Provider)
			a.User.LapsedRoles |= before &^ a.User.Roles
			save(tx, a)
		}
	}
}

// dropIdentities unlinks all identities but keep, when the owner of the mailbox takes over an account that someone else
// may have controlled. The caller saves the account.
func (a *account) dropIdentities(tx *shard.Tx, keep string) {
	if len(a.Identities) > 0 {
		provider := a.Identities[0].Provider
		a.Identities = slices.DeleteFunc(a.Identities, func(i domain.LinkedIdentity) bool { return i.ID() != keep })
		a.mapRoles(tx, provider)
	}
}

// mapRoles brings the user up to date with the identities: their roles are those that were granted by hand, and those
// of all identities. A change is logged in the name of the provider. The caller saves the account.
func (a *account) mapRoles(tx *shard.Tx, provider string) {
	byHand := a.User.Roles&^a.MappedRoles | domain.RoleUser
	granted := domain.Roles(0)
	for _, identity := range a.Identities {
		granted |= identity.Roles
	}
	if len(a.Identities) == 0 {
		a.User.Methods &^= domain.AuthOIDC
	}
	a.MappedRoles = granted &^ byHand
	if a.User.Roles != byHand|granted {
		a.User.Roles = byHand | granted
		logAccountAction(tx, a.User.ID, domain.Principal{Name: provider},
			domain.AccountEntry{Act: domain.ActRoles, Text: strings.Join(a.User.Roles.Names(), ", ")})
	}
}
