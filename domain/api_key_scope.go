package domain

import "strings"

// Scopes is the set of permissions of an API key.
type Scopes uint8

const (
	ScopeJudge    Scopes = 1 << iota // submit external content to the Moderation API
	ScopeRead                        // read public content and the key's own content
	ScopeWrite                       // post, comment and report
	ScopeModerate                    // act as a moderator
	ScopeRules                       // upload plugins and change rules
	ScopeEvents                      // receive events
	ScopeSpaces                      // create and change spaces, and manage their members
)

var scopeNames = [...]string{"judge", "read", "write", "moderate", "rules", "events", "spaces"}

// Has reports whether the set contains every scope in s. It returns false if s is empty.
func (ss Scopes) Has(s Scopes) bool { return s != 0 && ss&s == s }

// Names returns the scopes' names.
func (ss Scopes) Names() []string {
	names := []string{}
	for i, n := range scopeNames {
		if ss&(1<<i) != 0 {
			names = append(names, n)
		}
	}
	return names
}

// AllScopes returns the name of every scope.
func AllScopes() []string { return Scopes(1<<len(scopeNames) - 1).Names() }

// ParseScopes parses scope names. It returns an Invalid error if a name is unknown or the list is empty.
func ParseScopes(names []string) (ss Scopes, err error) {
next:
	for _, n := range names {
		for i, known := range scopeNames {
			if n == known {
				ss |= 1 << i
				continue next
			}
		}
		return 0, InvalidField("scopes", "Unknown scope %q. Valid scopes are %s.", n, strings.Join(scopeNames[:], ", "))
	}
	if ss == 0 {
		return 0, CodeRequired.Field("scopes", "Select at least one scope: %s.", strings.Join(scopeNames[:], ", "))
	}
	return ss, nil
}

// Roles returns the roles that a key with these scopes has in a request that needs the given scope. [ScopeModerate]
// always grants the moderator role. [ScopeJudge] grants the moderator role, and [ScopeRules] the operator role, only in
// requests that need that scope.
func (ss Scopes) Roles(need Scopes) Roles {
	roles := RoleUser
	if ss.Has(ScopeModerate) || (need == ScopeJudge && ss.Has(ScopeJudge)) {
		roles |= RoleModerator
	}
	if need == ScopeRules && ss.Has(ScopeRules) {
		roles |= RoleOperator
	}
	return roles
}

// Lacking returns the error code for a key that lacks the first scope in the set. For the empty set it returns
// [CodePersonNeeded], which means that no API key is accepted.
func (ss Scopes) Lacking() Code {
	if names := ss.Names(); len(names) > 0 {
		return Code("scope_" + names[0] + "_required")
	}
	return CodePersonNeeded
}
