package control

import "ticketing/domain"

// A Policy holds the server's requirements for all rules, regardless of their own settings. All nodes should have the
// same policy, because that of the current control leader applies.
type Policy struct {
	Signed bool // only signed versions may run
}

// Lacks reports whether the server requires a trusted signature that the version lacks. Built-in versions need none.
func (p Policy) Lacks(v *domain.PluginVersion) bool { return p.Signed && !signed(v) }

// Asks reports whether a rule may use only signed versions.
func (p Policy) Asks(r *domain.Rule) bool { return p.Signed || r.Signed }

// Trusts reports whether a version meets the signature requirements of the server and the rule.
func (p Policy) Trusts(r *domain.Rule, v *domain.PluginVersion) bool {
	return !p.Asks(r) || signed(v)
}

// checkSignature returns Conflict if a version lacks a signature that the server or the rule requires. r is nil if the
// rule does not exist yet.
func (p Policy) checkSignature(r *domain.Rule, v *domain.PluginVersion) error {
	switch {
	case p.Lacks(v):
		return domain.Errorf(domain.Conflict,
			"This server accepts only signed versions, and version %s of %s is not signed with a trusted key.",
			v.Version, v.Name)
	case r != nil && !p.Trusts(r, v):
		return domain.Errorf(domain.Conflict,
			"Rule %s accepts only signed versions, and version %s is not signed with a trusted key.", r.Name, v.Version)
	}
	return nil
}
