package spaces

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// An API key with the spaces scope passes as an operator on its routes. These checks keep it from giving itself, or an
// account that its holder controls, a right that the key does not have.

// checkKeyMembership refuses a key that grants or revokes a staff role beyond its own scopes.
func (g *Handlers) checkKeyMembership(c *edge.Call, user domain.ID, roles domain.Roles) error {
	const op = "spaces.checkKeyMembership"
	scopes, err := c.KeyScopes()
	if scopes == 0 || err != nil {
		return err
	}
	current, err := g.Services.Spaces.RolesOf(c.Context(), user)
	if err != nil {
		return domain.Wrap(op, err)
	}
	switch affected := roles | current[c.Slug()]; {
	case affected.Has(domain.RoleOperator): // an operator can create keys with any scope
		return domain.CodePersonNeeded.Errorf("An API key cannot add, change or remove an operator.")
	case affected.Has(domain.RoleModerator) && !scopes.Has(domain.ScopeModerate):
		return lacks(domain.ScopeModerate, "add, change or remove a moderator")
	}
	keys, err := g.Services.Programs.APIKeys(c.Context())
	if roles != 0 && slices.ContainsFunc(keys, func(k domain.APIKey) bool { return k.ID == user }) {
		return domain.CodePersonNeeded.Errorf("An API key cannot add the account of an API key to a space.")
	}
	return domain.Wrap(op, err)
}

// checkKeyChange refuses a key that changes a setting which belongs to another scope. A space's judge key may switch
// the trial and nothing else, because its holder already decides whether verdicts are enforced.
func checkKeyChange(c *edge.Call, to *domain.SpaceChange) error {
	scopes, err := c.KeyScopes()
	switch {
	case scopes == 0 || err != nil:
		return err
	case !scopes.Has(domain.ScopeSpaces) && (to.Trial == nil || *to != domain.SpaceChange{Trial: to.Trial}):
		return lacks(domain.ScopeSpaces, "change a setting other than trial")
	case (to.Public != nil || to.RetentionDays != nil) && !scopes.Has(domain.ScopeModerate):
		return lacks(domain.ScopeModerate, "change who can read a space, or how long it keeps content")
	case (to.Without != nil || to.FuelPerSecond != nil) && !scopes.Has(domain.ScopeRules):
		return lacks(domain.ScopeRules, "disable rules or change their fuel")
	case to.Trial != nil && !scopes.Has(domain.ScopeRules) && !scopes.Has(domain.ScopeJudge):
		return lacks(domain.ScopeRules, "start or end a trial")
	}
	return nil
}

// checkKeyPreset refuses a key that chooses a space's rules without the rules scope.
func checkKeyPreset(c *edge.Call) error {
	scopes, err := c.KeyScopes()
	if scopes == 0 || err != nil || scopes.Has(domain.ScopeRules) {
		return err
	}
	return lacks(domain.ScopeRules, "choose a preset")
}

func lacks(scope domain.Scopes, action string) error {
	return scope.Lacking().Errorf("An API key also needs the %s scope to %s.", scope.Names()[0], action)
}
