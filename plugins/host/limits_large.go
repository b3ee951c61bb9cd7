package host

import (
	"encoding/json"

	"ticketing/domain"
)

// HasLargeLimits reports whether a manifest selects the default limits for code that uses libraries, with the
// annotation "x-limits": "large". It is in the configuration schema, the only part of a manifest in which every release
// accepts unknown properties. Modules without it keep the limits under which their decisions were made.
func HasLargeLimits(m domain.Manifest) bool {
	var schema map[string]json.RawMessage
	return json.Unmarshal(m.Config, &schema) == nil && string(schema["x-limits"]) == `"large"`
}

// LargeLimits returns the defaults that differ for such a manifest. The fuel per item is that of a rule set, which any
// manifest can claim, and the time limits are those of all rules.
func LargeLimits() domain.RuleLimits {
	return domain.RuleLimits{Fuel: ruleSetFuel, InitFuel: 2_000_000_000, MemoryPages: 32 << 20 / pageSize}
}

// raiseLimits returns l with at least the fuel, startup fuel and memory of least.
func raiseLimits(l, least domain.RuleLimits) domain.RuleLimits {
	l.Fuel = max(l.Fuel, least.Fuel)
	l.InitFuel = max(l.InitFuel, least.InitFuel)
	l.MemoryPages = max(l.MemoryPages, least.MemoryPages)
	return l
}
