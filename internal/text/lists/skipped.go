package lists

import (
	"fmt"
	"slices"
)

// A SkipReason says why a valid line of another program's list does not become an entry.
type SkipReason uint8

// The reasons.
const (
	Conditional SkipReason = iota + 1 // blocks only some requests, or only on some sites
	StyleRule                         // hides or changes parts of a page
	URLPattern                        // matches parts of addresses
	Exception                         // unblocks something
)

// Skipped counts lines, and is indexed by their [SkipReason].
type Skipped [Exception + 1]int

// describe names a number of lines.
func (r SkipReason) describe(n int) string {
	names := [...][2]string{
		Conditional: {"rule that blocks only under conditions", "rules that block only under conditions"},
		StyleRule:   {"rule that restyles pages", "rules that restyle pages"},
		URLPattern:  {"URL pattern", "URL patterns"},
		Exception:   {"exception", "exceptions"},
	}
	return fmt.Sprintf("%d %s", n, names[r][min(n, 2)-1])
}

func (l *List) skip(line int, text string, reason SkipReason) {
	if l.Skipped[reason] == 0 {
		l.firstSkipped[reason] = newNote(line, text, "")
	}
	l.Skipped[reason]++
}

// warnOfSkipped puts one warning for each reason before the others. It quotes the first such line.
func (l *List) warnOfSkipped() {
	var notes []Note
	for reason := Conditional; reason <= Exception; reason++ {
		if n := l.Skipped[reason]; n > 0 {
			note := l.firstSkipped[reason]
			note.Why = "skipped " + reason.describe(n)
			notes = append(notes, note)
		}
	}
	l.Warned = slices.Concat(notes, l.Warned[:min(len(l.Warned), MaxNotes-len(notes))])
}
