package domain

import "strings"

// Scopes is a set of what a program's key is good for.
type Scopes uint8

const (
	ScopeJudge    Scopes = 1 << iota // have texts judged that are kept elsewhere
	ScopeRead                        // read what everybody reads, and what is the program's own
	ScopeWrite                       // post, comment, and report
	ScopeModerate                    // see and do what moderators do
	ScopeRules                       // upload plugins, and change the rules
	ScopeEvents                      // hear of changes
	ScopeSpaces                      // create and change spaces, and manage their members; from Format6 on
)

var scopeNames = [...]string{"judge", "read", "write", "moderate", "rules", "events", "spaces"}

// Has reports whether the set holds every scope of s, and s is not empty.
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

// ParseScopes reads the names of at least one scope; an unknown one is Invalid.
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

// Roles returns what a key of these scopes may do where a request needs one of them. Operators' routes are open to it
// for the rules alone, and moderators' also to have texts judged.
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

// Lacking returns the code that says which scope a key lacks; without a scope, that no key will do.
func (ss Scopes) Lacking() Code {
	if names := ss.Names(); len(names) > 0 {
		return Code("scope_" + names[0] + "_required")
	}
	return CodePersonNeeded
}
