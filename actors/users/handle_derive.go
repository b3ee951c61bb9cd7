package users

import (
	"iter"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/romanize"
)

// fallbackStem replaces a name that yields no handle, or only a reserved one.
const fallbackStem = "user"

// suffixDigits is the length of each candidate's numeric suffix. Suffixes are pseudorandom rather than consecutive, so
// a few attempts are enough however many accounts share a name.
var suffixDigits = [...]int{0, 2, 4, 6, 8, 9, 9, 9, 9, 9}

const maxStem = domain.MaxHandle - 9

// handleCandidates yields valid handles for an account, shortest first. They depend only on the arguments.
func handleCandidates(id domain.ID, name string, roles domain.Roles) iter.Seq[string] {
	allowed := func(handle string) bool { return roles.Moderates() || !domain.IsReservedHandle(handle) }
	return func(yield func(string) bool) {
		stem := handleStem(name)
		first := 0
		if stem == "" || !allowed(stem) {
			stem = fallbackStem
			first = 2
		}
		for i := first; i < len(suffixDigits); i++ {
			handle := stem + numericSuffix(domain.Hash64(id[:], []byte{byte(i)}), suffixDigits[i])
			if len(handle) >= domain.MinHandle && allowed(handle) && !yield(handle) {
				return
			}
		}
	}
}

// numericSuffix returns a number with the given count of digits.
func numericSuffix(random uint64, digits int) string {
	if digits == 0 {
		return ""
	}
	least := uint64(1)
	for range digits - 1 {
		least *= 10
	}
	return strconv.FormatUint(least+random%(9*least), 10)
}

// handleStem spells a name in lowercase ASCII. It is empty if the name has nothing that can be spelled that way.
func handleStem(name string) string {
	stem := strings.Join(romanize.Words(name), "_")
	return strings.TrimRight(stem[:min(len(stem), maxStem)], "_")
}
