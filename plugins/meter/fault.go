package meter

import (
	"fmt"

	"ticketing/domain"
)

// inliningHint is the remedy for a function that exceeds a limit, which is usually the work of an optimizer or of a code
// generator.
const inliningHint = "; split it, turn off link-time optimization if it is on, or replace the library that has it"

// A Fault describes why a module was rejected, and where the problem is.
type Fault struct {
	Section  string // such as "code" or "import"; empty for the module as a whole
	Offset   int    // bytes from the beginning of the module
	Function int    // index of the function, imported ones first; -1 outside of functions
	Msg      string // the problem, without its location
}

// Error returns the problem and its location as a user-facing sentence.
func (f *Fault) Error() string {
	switch {
	case f.Function >= 0:
		return fmt.Sprintf("Invalid module: function %d %s (byte %d).", f.Function, f.Msg, f.Offset)
	case f.Section != "":
		return fmt.Sprintf("Invalid module: its %s section %s (byte %d).", f.Section, f.Msg, f.Offset)
	}
	return fmt.Sprintf("Invalid module: it %s (byte %d).", f.Msg, f.Offset)
}

// Unwrap returns a domain error, so that a Fault has the kind Invalid.
func (f *Fault) Unwrap() error { return domain.Errorf(domain.Invalid, "%s", f.Error()) }
