package host

import (
	"testing"

	"ticketing/internal/rules/rulefield"
	"ticketing/plugins/abi"
)

// A released module may have asked for a number that had no field then, and its decisions must replay.
func TestTheTopicsFieldsDoNotExistForReleasedModules(t *testing.T) {
	for declared, want := range map[abi.FieldSet]abi.ErrorCode{
		1 << abi.FieldText:      abi.BadArgument,
		1 << rulefield.Source:   abi.BadArgument,
		1 << rulefield.Category: abi.Denied,
	} {
		c := &call{loaded: &loadedRule{version: &version{admittedModule: &admittedModule{declared: declared}}}}
		if _, got := c.onDemandField(uint32(rulefield.TopicID)); got != want {
			t.Errorf("with the fields %v: got %d, want %d", declared.Words(), got, want)
		}
	}
}
