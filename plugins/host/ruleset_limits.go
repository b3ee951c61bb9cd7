package host

import (
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/abi"
)

// ruleSetFuel is the default fuel limit of a plugin with the capability conditions. It covers the most expensive valid
// rule set on the longest text.
const ruleSetFuel = 200_000_000

// A large rule set is one that exceeds the ordinary totals of package conditions. It gets higher limits than the ABI's
// usual ones. Smaller sets keep the limits under which their decisions were made.
const (
	// largeRuleSetHostCalls covers one call for each leaf, and the calls that report each rule as a match.
	largeRuleSetHostCalls = 3 * abi.MaxHostCalls
	largeRuleSetMatches   = conditions.MaxRules
	// largeRuleSetPatternRate limits the fuel per character that all regular expressions cost together, so that they fit
	// ruleSetFuel on the longest text. If they would cost more, each search pays its proportional part.
	largeRuleSetPatternRate = 2_500
)

// isLarge reports whether the configuration has a large rule set.
func (s *compiledConfig) isLarge() bool { return s.rules != nil && s.rules.large }

// limitsOf returns the limits under which a rule runs with one of its loaded versions.
func (h *Host) limitsOf(rule *domain.Rule, l *loadedRule) domain.RuleLimits {
	granted := *rule
	if l.config.isLarge() && granted.Limits.HostCalls == 0 {
		granted.Limits.HostCalls = max(largeRuleSetHostCalls, h.opts.Usual.HostCalls)
	}
	return h.Effective(granted, l.version.manifest)
}

// maxMatches returns how many matches a call may report.
func (s *compiledConfig) maxMatches() int {
	if s.isLarge() {
		return largeRuleSetMatches
	}
	return abi.MaxMatches
}

// maxGuestConfig returns how many bytes of an input buffer the configuration may use.
func (s *compiledConfig) maxGuestConfig(bufferSize int) int {
	if s.isLarge() {
		return bufferSize
	}
	return min(bufferSize, abi.MaxFrame)
}

// patternFuel returns the cost of searching chars characters with a group of the rule set.
func (r *ruleSet) patternFuel(g *patternGroup, chars int) int {
	if r.large && r.patternRate > largeRuleSetPatternRate {
		return chars * g.rate() * largeRuleSetPatternRate / r.patternRate
	}
	return chars * g.rate()
}
