// Package assert compares values in tests, and prints what differs. Each function fails the test without ending it, and
// reports whether the assertion holds. The parameter what names the value in the message.
package assert

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

const (
	maxExcerpt   = 4000 // characters of a text in a message
	matchContext = 80   // bytes on each side of an unwanted match
)

// Equal compares two values deeply, including their unexported fields. Nil slices and maps equal empty ones.
func Equal[T any](tb testing.TB, what string, got, want T) bool {
	tb.Helper()
	diff := cmp.Diff(want, got, cmpopts.EquateEmpty(), cmp.Exporter(func(reflect.Type) bool { return true }))
	if diff != "" {
		tb.Errorf("%s (-want +got):\n%s", what, diff)
	}
	return diff == ""
}

// Contains checks that a text has all of the parts.
func Contains(tb testing.TB, what, text string, parts ...string) bool {
	tb.Helper()
	var missing []string
	for _, part := range parts {
		if !strings.Contains(text, part) {
			missing = append(missing, part)
		}
	}

	if len(missing) > 0 {
		tb.Errorf("%s lacks %q:\n%s", what, missing, Excerpt(text))
	}
	return len(missing) == 0
}

// ContainsInOrder checks that a text has each part after the previous one.
func ContainsInOrder(tb testing.TB, what, text string, parts ...string) bool {
	tb.Helper()
	rest := text
	for _, part := range parts {
		_, after, found := strings.Cut(rest, part)
		if !found {
			tb.Errorf("%s lacks %q, or has it too early:\n%s", what, part, Excerpt(text))
			return false
		}
		rest = after
	}
	return true
}

// Lacks checks that a text has none of the parts.
func Lacks(tb testing.TB, what, text string, parts ...string) bool {
	tb.Helper()
	holds := true
	for _, part := range parts {
		if at := strings.Index(text, part); at >= 0 {
			around := text[max(0, at-matchContext):min(len(text), at+len(part)+matchContext)]
			tb.Errorf("%s contains %q: %q", what, part, around)
			holds = false
		}
	}
	return holds
}

// Excerpt shortens a text for a message. The excerpt of a page begins at its main element.
func Excerpt(text string) string {
	start := max(0, strings.Index(text, "<main"))
	return fmt.Sprintf("%.*s", maxExcerpt, text[start:])
}
