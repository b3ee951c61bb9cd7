// Package nearest finds the closest match for a misspelled name, for "did you mean" suggestions.
package nearest

import (
	"cmp"
	"slices"
)

// Name returns the name that is closest to typed, or "" if none is close enough.
func Name(typed string, names []string) string {
	if len(typed) > 64 || len(names) == 0 {
		return ""
	}
	best := slices.MinFunc(names, func(a, b string) int { return cmp.Compare(edits(typed, a), edits(typed, b)) })
	if edits(typed, best) > 1+len(typed)/4 {
		return ""
	}
	return best
}

// edits returns the Levenshtein distance between two strings, in bytes.
func edits(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			change := diagonal
			if a[i] != b[j] {
				change++
			}
			diagonal = row[j+1]
			row[j+1] = min(change, row[j]+1, diagonal+1)
		}
	}
	return row[len(b)]
}
