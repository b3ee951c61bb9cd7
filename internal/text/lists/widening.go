package lists

import (
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"ticketing/internal/text/words"
)

// StoredWords returns the entries to store when a list of words changes. A new entry that mixes full-width and ASCII
// letters gets a mark, with which it matches as typed. The entries that the list has keep their meaning.
func StoredWords(entries, before []string) []string {
	known := map[string]bool{}
	for _, entry := range before {
		if words.NeedsWidthMark(entry) {
			known[entry] = true
		}
	}

	stored := slices.Clone(entries)
	for i, entry := range entries {
		if !known[entry] {
			stored[i] = words.WithWidthMark(entry)
		}
	}
	return stored
}

// AsTyped returns stored entries without the marks of [StoredWords].
func AsTyped(stored []string) []string {
	typed := slices.Clone(stored)
	for i, entry := range stored {
		typed[i] = words.WithoutWidthMarks(entry)
	}
	return typed
}

// WordWarnings returns the warnings about a stored list of words.
func WordWarnings(stored []string) (all []Note) {
	for i, entry := range stored {
		if words.NeedsWidthMark(entry) && len(all) < MaxNotes {
			why := fmt.Sprintf("this entry also matches %q; to match it only as typed, remove it, save, and add it again",
				width.Fold.String(entry))
			all = append(all, newNote(i+1, entry, why))
		}
	}

	all = append(all, Words(Text(stored)).Warned...)
	return all[:min(len(all), MaxNotes)]
}

// wideningWarning returns a warning if an entry matches ordinary text that does not look like it, and otherwise "".
func wideningWarning(word string) string {
	inner := strings.TrimSuffix(strings.TrimPrefix(word, "*"), "*")
	if inner != word && strings.TrimFunc(inner, isPunctuation) == "" {
		return fmt.Sprintf("* is a wildcard here, so this entry matches every %q", inner)
	}
	return ""
}
