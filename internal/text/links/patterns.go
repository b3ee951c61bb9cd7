package links

import (
	"maps"
	"slices"
	"strings"
)

// Patterns returns regular expressions for conditions on fields that have no link count. One of them matches if a text
// has a link. They do not fold the text, and also match the names in source code that [Refine] removes.
func Patterns() []string {
	const name = `(?i)(^|[^@\w.-])[\w.-]*` // not the domain of an email address
	return []string{
		`(?i)://[^\s/]|\bwww\.\S+\.\w`,
		name + `\w\.` + anyOf(linkEndings) + `($|[^@\w-])`,
		`(?i)\w\.` + anyOf(ambiguousEndings) + `/`,
		name + `\w-[\w.-]+\.` + anyOf(ambiguousEndings) + `\b`,
	}
}

func anyOf(endings map[string]bool) string {
	return "(" + strings.Join(slices.Sorted(maps.Keys(endings)), "|") + ")"
}
