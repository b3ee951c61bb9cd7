package abi

import (
	"slices"
	"strings"

	"ticketing/domain"
)

// Capabilities is a set of permissions to use host functions.
type Capabilities uint16

// The capabilities, with the host functions that each allows. A manifest declares capabilities by name.
const (
	CanMatch    Capabilities = 1 << iota // match, match_all
	CanRegex                             // regex
	CanNorm                              // norm
	CanHash                              // hash
	CanList                              // list_has
	CanCount                             // counter_add
	CanKeep                              // kv_get, kv_put
	CanRandom                            // rand
	CanTellTime                          // now_ms, the frame's time, WASI's clock
	CanLog                               // log
	CanWASI                              // the imports of WASIModule

	CanReadOutcomes  // outcome
	CanExplain       // explain, review
	CanExempt        // exempt
	CanUseConditions // condition, rule_text

	// CanAffectAuthors allows no host function, but the effects [NotifyLabel] and [AuthorLabelPrefix].
	CanAffectAuthors
)

// AllCapabilities are the capabilities of the first ABI.
const AllCapabilities = CanWASI<<1 - 1

// ExtendedCapabilities are the capabilities that were added to it.
const ExtendedCapabilities = CanReadOutcomes | CanExplain | CanExempt | CanUseConditions

var capabilityWords = [...]string{"match", "regex", "norm", "hash", "lists", "counters", "kv", "rand", "time",
	"log", "wasi", "outcomes", "explain", "exempt", "conditions", "author_effects"}

// CapabilitiesOf parses a manifest's capability names. An unknown or duplicate name is a [domain.Invalid] error.
func CapabilitiesOf(words []string) (Capabilities, error) {
	var set Capabilities
	for _, w := range words {
		i := slices.Index(capabilityWords[:], w)
		switch {
		case i < 0:
			return 0, domain.Errorf(domain.Invalid, "Unknown capability %q; valid capabilities are %s.", short(w),
				strings.Join(capabilityWords[:], ", "))
		case set.Has(1 << i):
			return 0, domain.Errorf(domain.Invalid, "The capability %q is listed twice.", w)
		}
		set |= 1 << i
	}
	return set, nil
}

// Has reports whether all of want are in the set.
func (c Capabilities) Has(want Capabilities) bool { return c&want == want }

// Words returns the manifest names of the capabilities in the set, in the order of the constants.
func (c Capabilities) Words() []string {
	var words []string
	for i, w := range capabilityWords {
		if c.Has(1 << i) {
			words = append(words, w)
		}
	}
	return words
}

// importNeeds maps the functions of [Module] to the capabilities that they require. Other functions require none.
var importNeeds = map[string]Capabilities{
	ImportMatch:      CanMatch,
	ImportMatchAll:   CanMatch,
	ImportRegex:      CanRegex,
	ImportNorm:       CanNorm,
	ImportHash:       CanHash,
	ImportListHas:    CanList,
	ImportCounterAdd: CanCount,
	ImportKVGet:      CanKeep,
	ImportKVPut:      CanKeep,
	ImportRandom:     CanRandom,
	ImportNow:        CanTellTime,
	ImportLog:        CanLog,
	ImportOutcome:    CanReadOutcomes,
	ImportExplain:    CanExplain,
	ImportReview:     CanExplain,
	ImportExempt:     CanExempt,
	ImportCondition:  CanUseConditions,
	ImportRuleText:   CanUseConditions,
}

// Needs returns the capabilities that an import requires, or 0 if it requires none.
func Needs(module, name string) Capabilities {
	if module == WASIModule {
		return CanWASI
	}
	return importNeeds[name]
}

// short truncates a string from a manifest to 64 bytes, for use in error messages.
func short(s string) string { return s[:min(len(s), 64)] }
