// Package lists parses lists of words, domains and hosts with one entry per line. It accepts text pasted from a
// browser, hosts files and ad blocker lists. Invalid entries are reported with their line number and the reason. A
// [Syntax] splits a form field that has several entries per line.
package lists

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"strings"
	"unicode"

	"ticketing/internal/text/words"
)

// A Note explains why a line was rejected, or how it was interpreted.
type Note struct {
	Line int    `json:"line"` // from 1
	Text string `json:"text"` // of the line
	Why  string `json:"why"`
}

func (n Note) String() string { return fmt.Sprintf("line %d: %.80q: %s", n.Line, n.Text, n.Why) }

// MaxNotes is how many refused lines and how many warnings a [List] keeps.
const MaxNotes = 100

// maxLine is the size limit of a line, in bytes.
const maxLine = 16 << 10

// A List is the result of parsing.
type List struct {
	Entries []string // in input order, without duplicates
	Refused []Note   // the first invalid lines
	Invalid int      // the number of all invalid lines
	Warned  []Note   // the first entries that may do something else than was meant
	Skipped Skipped  // the valid lines that are not entries; Warned has the first of each kind
	// TooLong reports that parsing stopped at the [Limit].
	TooLong bool

	seen         map[string]struct{}
	firstSkipped [Exception + 1]Note
	bytes, names int // what is left of the limit
}

// A Limit is the size limit of a list, in bytes. Parsing also stops at a quarter as many lines or names, which bounds
// the time that duplicates and invalid lines take.
type Limit int

// Words parses a list of words without a limit.
func Words(text string) *List { return Limit(math.MaxInt32).Words(text) }

func (limit Limit) start(text string) *List {
	l := &List{seen: map[string]struct{}{}, bytes: int(limit) + 1, names: int(limit) / 4} // the last line has no break
	lines := 0
	l.each(text, func(int, string) { lines++; l.TooLong = lines > l.names })
	return l
}

func (l *List) add(entry string) {
	if _, twice := l.seen[entry]; !twice {
		l.seen[entry] = struct{}{}
		l.Entries = append(l.Entries, entry)
		l.bytes = l.bytes - len(entry) - 1
	}
	l.names--
	l.TooLong = l.bytes < 0 || l.names < 0
}

func (l *List) refuse(line int, text, why string) {
	l.Invalid++
	if len(l.Refused) < MaxNotes {
		l.Refused = append(l.Refused, newNote(line, text, why))
	}
}

func (l *List) warn(line int, text, why string) {
	if len(l.Warned) < MaxNotes {
		l.Warned = append(l.Warned, newNote(line, text, why))
	}
}

func newNote(line int, text, why string) Note {
	return Note{line, fmt.Sprintf("%.500s", text), fmt.Sprintf("%.500s", why)}
}

// fits refuses a line that is too long.
func (l *List) fits(line int, s string) bool {
	if len(s) > maxLine {
		l.refuse(line, s, fmt.Sprintf("the line is longer than %d KiB; enter one entry per line", maxLine>>10))
	}
	return len(s) <= maxLine
}

// each calls do for every line that is neither empty nor a comment, until the list is too long.
func (l *List) each(text string, do func(line int, s string)) {
	n := 0
	for s := range strings.Lines(text) {
		n++
		if l.TooLong {
			return
		}
		s = strings.TrimSpace(s)
		if s != "" && !isComment(s) {
			do(n, s)
		}
	}
}

// Words parses a list of words and phrases. A line that starts with # and a space is a comment. Use \# for an entry
// that starts with #. After an entry, a comment needs a tab or two spaces before its #.
func (limit Limit) Words(text string) *List {
	l := limit.start(text)
	var widened []Note // these block legitimate content, so other warnings must not crowd them out
	l.each(text, func(line int, s string) {
		if !l.fits(line, s) {
			return
		}
		s = withoutComment(s)
		word := strings.Join(strings.Fields(words.WithoutWidthMarks(s)), " ")
		if strings.HasPrefix(word, `\#`) {
			word = word[1:]
		}
		if strings.Trim(word, "* ") == "" {
			l.refuse(line, s, "the entry has no text to match")
			return
		}
		if why := wideningWarning(word); why != "" && len(widened) < MaxNotes {
			widened = append(widened, newNote(line, s, why))
		} else if strings.ContainsFunc(s, isNoLetter) { // most entries can skip the regular expressions
			if why := cmp.Or(patternWarning(word), pasteWarning(s)); why != "" {
				l.warn(line, s, why)
			}
		}
		l.add(word)
	})

	l.Warned = append(widened, l.Warned[:min(len(l.Warned), MaxNotes-len(widened))]...)
	return l
}

func isNoLetter(r rune) bool { return !unicode.IsLetter(r) }

// pattern matches entries that look like regular expressions.
var pattern = regexp.MustCompile(`^/.+/[a-z]*$|\\[bdsw]|\.[*+?]|\[[^\]]+\]|\(\?|^\^|\$$`)

// patternWarning returns a warning if an entry looks like a pattern but will be matched literally, and otherwise "".
func patternWarning(word string) string {
	inner := strings.TrimSuffix(strings.TrimPrefix(word, "*"), "*")
	switch {
	case pattern.MatchString(word):
		return "this entry is matched literally, not as a regular expression"
	case strings.Contains(inner, "*"):
		return "* is a wildcard only at the start or end of a word; here it is matched literally"
	case strings.Contains(inner, "|"):
		return "| is matched literally; enter one word per line"
	}
	return ""
}

var (
	several = regexp.MustCompile(`[;\t，、；]|\D,|,\D`) // but not 1,000
	marked  = regexp.MustCompile(`^(?:[-•]|\d+[.)])\s|^["“„].*["”“]$`)
)

// pasteWarning returns a warning if a line seems to contain separators or markers from a table or another list, and
// otherwise "".
func pasteWarning(line string) string {
	switch {
	case strings.Contains(strings.Join(strings.Fields(line), " "), " # "):
		return "the # and the text after it are part of the entry; to start a comment, put two spaces before the #"
	case several.MatchString(line):
		return "this entry is matched as one phrase; to match separate words, enter one per line"
	case marked.MatchString(line):
		return "the quotes, bullet or number are matched literally; enter only the word"
	}
	return ""
}

// Text formats entries as a file that parses back to the same list.
func Text(entries []string) string {
	var b strings.Builder
	for _, e := range entries {
		e = strings.Join(strings.Fields(words.WithoutWidthMarks(e)), " ")
		if e == "#" || strings.HasPrefix(e, "# ") || strings.HasPrefix(e, `\#`) {
			b.WriteByte('\\')
		}
		b.WriteString(e + "\n")
	}
	return b.String()
}
