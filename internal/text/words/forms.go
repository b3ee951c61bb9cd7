package words

import (
	"strings"

	"github.com/blevesearch/snowballstem"
	"github.com/blevesearch/snowballstem/english"
	"github.com/blevesearch/snowballstem/french"
	"github.com/blevesearch/snowballstem/german"
	"github.com/blevesearch/snowballstem/portuguese"
	"github.com/blevesearch/snowballstem/spanish"
)

// stemmers are the Snowball stemmers of the interface languages.
var stemmers = map[string]stemmer{
	"de": {run: german.Stem},
	"en": {run: english.Stem},
	"es": {spanish.Stem, [][2]string{{"ion", "ión"}, {"ione", "ión"}}},
	"fr": {run: french.Stem},
	"pt": {portuguese.Stem, [][2]string{{"cao", "ção"}, {"coe", "ção"}, {"ao", "ão"}, {"oe", "ão"}}},
}

type stemmer struct {
	run func(*snowballstem.Env) bool
	// endings restore what the stemmer needs of the accents and plurals that [Units] has removed.
	endings [][2]string
}

var withoutAccents = strings.NewReplacer("ç", "c", "ã", "a", "ó", "o")

func (s stemmer) stem(word string) string {
	for _, ending := range s.endings {
		if base, found := strings.CutSuffix(word, ending[0]); found {
			word = base + ending[1]
			break
		}
	}
	env := snowballstem.NewEnv(word)
	s.run(env)
	return withoutAccents.Replace(env.Current())
}

const (
	minStem = 3 // bytes, which is also the shortest prefix that an index can look up
	// minForeignStem applies to languages other than English and the reader's. Shorter stems join unrelated words: "care"
	// and "car" have the same stem in German and Spanish.
	minForeignStem = 4
	maxEnding      = 8 // bytes that a form has beyond its stem
)

// Forms recognizes the other forms of a word: those with the same stem in one of the interface languages. A text's
// language is not known, so all of them are tried. It is not safe for concurrent use.
type Forms struct {
	word   string
	prefix string // of all forms
	stems  []stem
	known  map[string]bool
}

type stem struct {
	text    string
	prefix  string // of all words with this stem, whose last letter may be a replaced one, as in "citi" for "city"
	stemmer stemmer
}

// newForms returns nil unless the folded word consists of at least three ASCII letters.
func newForms(word, language string) *Forms {
	if len(word) < minStem || strings.ContainsFunc(word, func(r rune) bool { return r < 'a' || r > 'z' }) {
		return nil
	}
	f := &Forms{word: word, prefix: word, known: map[string]bool{}}
	for tag, stemmer := range stemmers {
		s := stemmer.stem(word)
		if len(s) < minStem || (len(s) < minForeignStem && tag != "en" && tag != language) {
			continue
		}
		prefix := s[:max(len(s)-1, minStem)]
		for !strings.HasPrefix(word, prefix) {
			prefix = prefix[:len(prefix)-1]
		}
		if len(prefix) < minStem {
			continue
		}
		f.stems = append(f.stems, stem{s, prefix, stemmer})
		if len(prefix) < len(f.prefix) {
			f.prefix = prefix
		}
	}
	return f
}

// Matches reports whether a folded word is one of the forms, or begins with the word itself.
func (f *Forms) Matches(word string) bool { return strings.HasPrefix(word, f.word) || f.has(word) }

func (f *Forms) has(word string) bool {
	if f == nil || !strings.HasPrefix(word, f.prefix) {
		return false
	}
	same, known := f.known[word]
	if known {
		return same
	}
	for _, s := range f.stems {
		same = same || (strings.HasPrefix(word, s.prefix) && len(word) <= len(s.text)+maxEnding &&
			s.stemmer.stem(word) == s.text)
	}
	f.known[strings.Clone(word)] = same
	return same
}
