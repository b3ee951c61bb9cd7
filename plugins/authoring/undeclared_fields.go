package authoring

import (
	"context"
	"slices"
	"strings"

	"ticketing/plugins/javascript"
)

// UndeclaredFields returns a note about the fields that a rule has tried to read in its tests without declaring them,
// or "" if there are none.
func UndeclaredFields(cases []Case) string {
	var denied []string
	for i := range cases {
		denied = append(denied, cases[i].Denied...)
	}
	if len(denied) == 0 {
		return ""
	}

	slices.Sort(denied)
	return "the rule reads fields that its manifest does not declare, so it does not receive them: " +
		strings.Join(slices.Compact(denied), ", ")
}

// FieldWarnings runs a module's golden tests, and returns the note of [UndeclaredFields] if there is one. It ignores
// every other problem, because a server reports those on upload.
func FieldWarnings(ctx context.Context, module []byte) []string {
	b, err := open(module)
	if err != nil {
		return nil
	}
	defer b.close()

	if b.manifest.Golden == 0 || javascript.IsScript(b.manifest) { // a script throws instead, which fails the test
		return nil
	}
	cases, _ := b.run(ctx)
	if note := UndeclaredFields(cases); note != "" {
		return []string{note}
	}
	return nil
}
