package abi

import (
	"math/bits"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/rulefield"
)

// A FieldSet is like [Fields], but also holds the fields from [FieldSlots] on. Those require a manifest that declares
// them.
type FieldSet uint64

// fieldSetSlots is the number of bits in a FieldSet.
const fieldSetSlots = 64

// EveryField returns all fields of this release.
func EveryField() (all FieldSet) {
	for id := range FieldID(fieldSetSlots) {
		if id.String() != "" {
			all |= 1 << id
		}
	}
	return all
}

// FieldSetOf parses a manifest's field names. An unknown or duplicate name is a [domain.Invalid] error.
func FieldSetOf(words []string) (FieldSet, error) {
	var set FieldSet
	for _, w := range words {
		id := fieldNamed(w)
		switch {
		case id == 0:
			return 0, domain.Errorf(domain.Invalid, "Unknown field %q; valid fields are %s.", short(w),
				strings.Join(EveryField().Words(), ", "))
		case set.Has(id):
			return 0, domain.Errorf(domain.Invalid, "The field %q is listed twice.", w)
		}
		set |= 1 << id
	}
	return set, nil
}

// fieldNamed returns the field with a manifest name, or 0.
func fieldNamed(name string) FieldID {
	for id := FieldKind; id < fieldSetSlots && name != ""; id++ {
		if id.String() == name {
			return id
		}
	}
	return 0
}

// Has reports whether a field is in the set.
func (s FieldSet) Has(id FieldID) bool { return s>>id&1 != 0 }

// Generation returns the generation of the set's newest field; see [FieldID.Generation].
func (s FieldSet) Generation() int { return FieldID(max(bits.Len64(uint64(s))-1, 0)).Generation() }

// Generation numbers the groups in which fields were added to the ABI, from 0 for those that have a slot. A module gets
// BadArgument instead of Denied for a field that is newer than all that it declares, so that its decisions replay.
func (id FieldID) Generation() int {
	switch {
	case id >= FieldID(rulefield.TopicAgeHours):
		return 3
	case id >= FieldID(rulefield.Category):
		return 2
	case id >= FieldSlots:
		return 1
	}
	return 0
}

// Words returns the manifest names of the fields in the set, ordered by ID.
func (s FieldSet) Words() []string {
	words := Fields(s).Words()
	for _, f := range rulefield.All() {
		if s.Has(FieldID(f.ID)) {
			words = append(words, f.Name)
		}
	}
	return words
}
