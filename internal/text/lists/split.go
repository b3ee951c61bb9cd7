package lists

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A Syntax says how a form field separates entries. In every syntax, a line break ends an entry, and quotation marks
// protect separators and surrounding spaces. Between straight double quotes, a doubled quote stands for one.
type Syntax uint8

const (
	// Names are domains, IDs or labels, which every comma outside quotation marks separates.
	Names Syntax = iota
	// Phrases are separated by commas too, except within a number, a run of punctuation, or a line that is one URL.
	// Splitting those would leave fragments such as "1" that match ordinary text.
	Phrases
	// Pasted is Phrases with what documents, spreadsheets and list files add: semicolons, tabs and CJK commas as
	// separators, bullets, a byte order mark, and comments. Quotation marks do not span lines.
	Pasted
)

// The quotation marks. Languages and keyboards pair them in different ways, so any mark closes another of its kind.
const (
	doubleQuotes = `"“”„«»‹›＂「」『』`
	singleQuotes = `'‘’‚`
)

// addressWithPath matches a line that is one web address with a path or a query. Without a scheme or "www.", it needs a
// query, because "a.example/x,spam" is more likely a list.
var addressWithPath = regexp.MustCompile(
	`^(?i:(?:https?://|www\.)[^\s/?,;]+[/?]|[^\s/?,;]+\.[^\s?,;]+\?)[^\s,;]\S*[^\s,;]$`)

// Split returns the entries of a field in order, without empty ones.
func (s Syntax) Split(text string) (entries []string) {
	if s != Pasted {
		return s.appendEntries(nil, text)
	}

	for line := range strings.Lines(text) {
		line = strings.TrimSpace(strings.TrimLeft(line, "\ufeff \t"))
		if isComment(line) {
			continue
		}
		for _, bullet := range [...]string{"- ", "* ", "-\u00a0", "*\u00a0", "•"} {
			line = strings.TrimPrefix(line, bullet)
		}
		entries = s.appendEntries(entries, line)
	}
	return entries
}

// Join is the inverse of [Syntax.Split]. Pasted entries get a line each, so they must not contain line breaks.
func (s Syntax) Join(entries []string) string {
	quoted := make([]string, len(entries))
	for i, entry := range entries {
		quoted[i] = entry
		if s.needsQuotes(entry) {
			quoted[i] = `"` + strings.ReplaceAll(entry, `"`, `""`) + `"`
		}
	}

	if s == Pasted {
		return strings.Join(quoted, "\n")
	}
	return strings.Join(quoted, ", ")
}

func (s Syntax) needsQuotes(entry string) bool {
	first, _ := utf8.DecodeRuneInString(entry)
	if strings.ContainsAny(entry, doubleQuotes) || strings.ContainsRune(singleQuotes, first) {
		return true // a mark in a later entry could close it
	}

	// The second text is how the entry appears in a line of several.
	for _, text := range [...]string{entry, entry + ", next"} {
		if read := s.Split(text); len(read) == 0 || read[0] != entry {
			return true
		}
	}
	return false
}

func (s Syntax) appendEntries(entries []string, text string) []string {
	for startsLine := true; ; {
		text = strings.TrimSpace(text)
		if text == "" {
			return entries
		}

		entry, rest, ok := s.cutQuoted(text)
		if !ok && startsLine && s != Names {
			entry, rest, ok = s.cutAddress(text)
		}
		if !ok {
			end := s.entryEnd(text)
			entry = strings.TrimSpace(text[:end])
			rest = text[end:]
		}
		if entry != "" {
			entries = append(entries, entry)
		}
		if s == Pasted && startsComment(rest) {
			return entries
		}

		text = strings.TrimLeftFunc(rest, isPadding)
		separator, size := utf8.DecodeRuneInString(text)
		startsLine = separator == '\n'
		text = text[size:]
		if s == Pasted && startsComment(text) {
			return entries
		}
	}
}

// isPadding reports whether r may stand between an entry and its separator.
func isPadding(r rune) bool { return r == '\r' || unicode.Is(unicode.Zs, r) }

func (s Syntax) isSeparator(r rune) bool {
	return r == ',' || (s == Pasted && strings.ContainsRune(";，；、\t", r))
}

// endsEntry reports whether rest starts with what may follow an entry.
func (s Syntax) endsEntry(rest string) bool {
	if s == Pasted && startsComment(rest) {
		return true
	}
	next, size := utf8.DecodeRuneInString(strings.TrimLeftFunc(rest, isPadding))
	return size == 0 || next == '\n' || s.isSeparator(next)
}

// cutQuoted reads an entry that is entirely in quotation marks.
func (s Syntax) cutQuoted(text string) (entry, rest string, ok bool) {
	if entry, rest, ok = cutStraightQuoted(text); ok && s != Pasted {
		rest = strings.TrimLeft(rest, " \t")
	}
	if ok && s.endsEntry(rest) {
		return entry, rest, true
	}

	open, size := utf8.DecodeRuneInString(text)
	for _, marks := range [...]string{doubleQuotes, singleQuotes} {
		if !strings.ContainsRune(marks, open) {
			continue
		}
		if entry, rest, ok = cutAtClosingMark(text[size:], marks); ok && s.endsEntry(rest) {
			return strings.TrimSpace(entry), rest, true
		}
	}
	return "", "", false
}

// cutStraightQuoted reads a string in straight double quotes, as in CSV.
func cutStraightQuoted(text string) (entry, rest string, ok bool) {
	if !strings.HasPrefix(text, `"`) {
		return "", "", false
	}
	for i := 1; i < len(text); i++ {
		switch {
		case text[i] != '"':
		case strings.HasPrefix(text[i:], `""`):
			i++
		default:
			return strings.ReplaceAll(text[1:i], `""`, `"`), text[i+1:], true
		}
	}
	return "", "", false
}

// cutAtClosingMark cuts a text at the first of some quotation marks in its first line. A mark between two letters is an
// apostrophe.
func cutAtClosingMark(text, marks string) (before, after string, ok bool) {
	var previous rune
	for i, r := range text {
		if r == '\n' {
			break
		}
		if strings.ContainsRune(marks, r) {
			after = text[i+utf8.RuneLen(r):]
			if next, _ := utf8.DecodeRuneInString(after); !unicode.IsLetter(previous) || !unicode.IsLetter(next) {
				return text[:i], after, true
			}
		}
		previous = r
	}
	return "", "", false
}

// cutAddress reads a line that is one web address.
func (s Syntax) cutAddress(text string) (address, rest string, ok bool) {
	end := strings.IndexFunc(text, unicode.IsSpace)
	if end < 0 {
		end = len(text)
	}

	address = text[:end]
	rest = text[end:]
	line, _, _ := strings.Cut(rest, "\n")
	alone := strings.TrimSpace(line) == "" || (s == Pasted && startsComment(line))
	return address, rest, alone && strings.Count(address, "://") <= 1 && addressWithPath.MatchString(address)
}

// entryEnd returns the length of the unquoted entry that a text starts with. A double quotation mark at the start of a
// word protects separators up to the next one, or to the end of the line.
func (s Syntax) entryEnd(text string) int {
	previous := ' '
	quoted := false
	onlyPunctuation := true
	for i, r := range text {
		switch {
		case r == '\n':
			return i
		case strings.ContainsRune(doubleQuotes, r):
			quoted = !quoted && (unicode.IsSpace(previous) || r == '「' || r == '『')
		case quoted:
		case s == Pasted && !unicode.IsSpace(previous) && startsComment(text[i:]):
			return i
		case !s.isSeparator(r):
		case s == Names || r == '\t':
			return i
		case !s.joins(previous, r, text[i+utf8.RuneLen(r):], onlyPunctuation && i > 0):
			return i
		}
		previous = r
		onlyPunctuation = onlyPunctuation && isPunctuation(r)
	}
	return len(text)
}

// joins reports whether a separator is part of a phrase: a comma between digits, as in 1,000, or a mark that is
// attached to nothing but punctuation on one side, as in ;) and ?,why.
func (s Syntax) joins(previous, separator rune, after string, followsOnlyPunctuation bool) bool {
	next, size := utf8.DecodeRuneInString(after)
	switch {
	case size == 0 || unicode.IsSpace(next) || s.isSeparator(next):
		return false
	case unicode.IsDigit(previous) && unicode.IsDigit(next):
		return separator == ',' || separator == '，'
	case strings.ContainsRune(doubleQuotes, next):
		return false
	case followsOnlyPunctuation:
		return true
	}
	return s.endsEntry(strings.TrimLeftFunc(after, func(r rune) bool { return isPunctuation(r) && !s.isSeparator(r) }))
}

// isPunctuation includes the ASCII symbols, but no emoji.
func isPunctuation(r rune) bool {
	return unicode.IsPunct(r) || (r < utf8.RuneSelf && unicode.IsSymbol(r))
}
