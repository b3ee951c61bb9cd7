package words

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// A List collects words to look for, in numbered sets.
type List struct {
	version Version
	folder  Folder
	entry   Folded // scratch
	words   []word
	text    []string
	seen    map[spelling]struct{}
	slim    bool // use thin states even for a small list; for tests
}

// NewList returns an empty list that uses the given version.
func NewList(v Version) *List { return &List{version: v, folder: NewFolder(v)} }

// A spelling is the key by which duplicate words in a set are detected.
type spelling struct {
	set                int
	text, traits       string
	head, tail, domain bool
}

// Add adds a word to a set. A duplicate is ignored, so the word keeps its first number. Error messages are meant for
// the author of the configuration.
func (l *List) Add(set, number int, spelled string, domain bool) error {
	w := word{set: int32(set), number: int32(number), domain: domain, same: -1, head: true, tail: true}
	s := spelled
	if !domain {
		s, w.head = cutStar(s, strings.CutPrefix)
		s, w.tail = cutStar(s, strings.CutSuffix)
	}
	l.folder.Fold(&l.entry, s)
	if !l.version.before(V3) {
		w.traits = entryTraits(&l.entry, domain || inCapitals(s))
	}
	s = strings.Join(strings.Fields(string(l.entry.Text)), " ")
	if s == "" {
		return l.checkEmptyWord(spelled)
	}
	first, _ := utf8.DecodeRuneInString(s)
	last, _ := utf8.DecodeLastRuneInString(s)
	w.head = w.head && IsLetter(first)
	w.tail = w.tail && IsLetter(last)
	w.size = int32(len(s))
	w.spaced = strings.Contains(s, " ")
	is := spelling{set, s, string(w.traits), w.head, w.tail, domain}
	if _, twice := l.seen[is]; twice {
		return nil
	}
	if l.seen == nil {
		l.seen = map[spelling]struct{}{}
	}
	l.seen[is] = struct{}{}
	l.words = append(l.words, w)
	l.text = append(l.text, s)
	return nil
}

// checkEmptyWord returns the error for a word that folds to nothing. It returns nil if the oldest version accepted the
// word, which is then ignored because it is invisible in any text.
func (l *List) checkEmptyWord(spelled string) error {
	oldest := NewFolder(Oldest)
	if len(strings.Fields(strings.Trim(string(oldest.Append(nil, spelled)), "*"))) > 0 {
		return nil
	}
	return fmt.Errorf("%q has nothing to look for", spelled)
}

func cutStar(s string, cut func(string, string) (string, bool)) (rest string, bound bool) {
	rest, star := cut(s, "*")
	return rest, !star
}
