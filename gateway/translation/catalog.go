// Package translation localizes the web pages. Templates, scripts and code are written in English, and each other
// language has a catalog file that maps the English strings to their translations.
package translation

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"golang.org/x/text/feature/plural"
	"golang.org/x/text/language"

	"ticketing/domain"
	"ticketing/gateway/translation/languages"
)

// A Language translates pages from English. Its methods return text unchanged if the catalog has no translation. A nil
// Language is English.
type Language struct {
	Tag    string // a BCP 47 tag, such as "de"
	tag    language.Tag
	name   string
	loaded func() *index // parses the catalog on first use
}

// index is a parsed catalog.
type index struct {
	file    map[string]map[string]compactMessage
	all     phrases // from all groups that are not specific to a template or script
	reasons phrases // from [Reasons] only
}

// A Catalogue is the content of a language's file: groups that map English sentences to their translations. A group
// that is named after a template or script applies only to that file, and takes precedence there. Of the other group
// names, only [Parts], [Reasons] and [Staff] have a special meaning.
type Catalogue map[string]map[string]Message

const (
	Parts   = "parts"   // placeholder values that are translated too; names never are
	Reasons = "reasons" // the standard reasons that rules and moderators give, without their free text
	Staff   = "staff"   // strings that only moderation and admin pages show
)

// Languages returns all languages except English, sorted by tag.
var Languages = sync.OnceValues(NewLanguages)

// NewLanguages returns a private copy of [Languages]. It is for callers that read every catalog once, which would
// otherwise keep them all in memory.
func NewLanguages() ([]*Language, error) {
	const op = "translation.NewLanguages"
	entries, err := languages.Files.ReadDir(".")
	if err != nil {
		return nil, domain.Wrap(op, err)
	}

	var all []*Language
	for _, e := range entries {
		l, err := newLanguage(strings.TrimSuffix(e.Name(), ".json"), func() []byte {
			text, _ := languages.Files.ReadFile(e.Name()) // embedded, so it cannot fail
			return text
		})
		if err != nil {
			return nil, domain.Wrap(op, fmt.Errorf("%s: %w", e.Name(), err))
		}
		all = append(all, l)
	}
	return all, nil
}

// ownName finds a language's name in its unparsed catalog. Every page lists the names of all languages.
var ownName = regexp.MustCompile(`"English": "([^"]+)"`)

// newLanguage builds a Language from its tag and a function that returns its JSON catalog.
func newLanguage(code string, read func() []byte) (*Language, error) {
	tag, err := language.Parse(code)
	if err != nil {
		return nil, err
	}

	l := &Language{Tag: tag.String(), tag: tag, name: code}
	l.loaded = sync.OnceValue(func() *index { return mustParseCatalog(code, read()) })
	if match := ownName.FindSubmatch(read()); match != nil {
		l.name = string(match[1])
	}
	return l, nil
}

// mustParseCatalog panics on invalid JSON. The catalogs are embedded, and the tests parse all of them.
func mustParseCatalog(code string, text []byte) *index {
	var file map[string]map[string]compactMessage
	if err := json.Unmarshal(text, &file); err != nil {
		panic(fmt.Errorf("translation: %s.json: %w", code, err))
	}

	shared := make(map[string]compactMessage)
	for group, sentences := range file {
		if path.Ext(group) == "" {
			maps.Copy(shared, sentences)
		}
	}
	return &index{file: file, all: phrasesOf(shared), reasons: phrasesOf(file[Reasons])}
}

// form returns the plural form for a number. The form "zero" overrides the language's rule for 0.
func (l *Language) form(m compactMessage, n uint64) string {
	if s, ok := m.variants["zero"]; ok && n == 0 {
		return s
	}
	if len(m.variants) > 1 {
		const most = 10_000_000 // plural rules depend only on a number's last digits
		name := [...]string{
			plural.Zero:  "zero",
			plural.One:   "one",
			plural.Two:   "two",
			plural.Few:   "few",
			plural.Many:  "many",
			plural.Other: defaultForm,
		}[plural.Cardinal.MatchPlural(l.tag, int(n%most), 0, 0, 0, 0)]
		if s, ok := m.variants[name]; ok {
			return s
		}
	}
	return m.text
}

// Count translates a quantity, and reports whether the catalog has it. For example, Count(3, "comments") uses the
// message "{1} comments".
func (l *Language) Count(n uint64, many string) (string, bool) {
	if l == nil {
		return "", false
	}
	m, ok := l.loaded().all.messages["{1} "+many]
	if !ok {
		return "", false
	}
	return strings.Replace(l.form(m, n), "{1}", strconv.FormatUint(n, 10), 1), true
}

// Sayer returns the lookup function for a template or script. Sentences without a translation are returned unchanged.
func (l *Language) Sayer(file string) Say {
	return func(english string) string {
		if m, ok := l.loaded().file[file][english]; ok {
			return m.text
		}
		if m, ok := l.loaded().all.messages[english]; ok {
			return m.text
		}
		return english
	}
}

// ScriptSayer is [Language.Sayer] for a script. A single word in lowercase may be code, such as the name of an event,
// so only the script's own group can translate it.
func (l *Language) ScriptSayer(file string) Say {
	say := l.Sayer(file)
	return func(english string) string {
		if _, own := l.loaded().file[file][english]; !own && strings.Trim(english, "abcdefghijklmnopqrstuvwxyz") == "" {
			return english
		}
		return say(english)
	}
}

// Speaks reports whether the catalog has a group for a specific template or script.
func (l *Language) Speaks(file string) bool { return len(l.loaded().file[file]) > 0 }

// CoversStaffPages reports whether the language translates moderation and admin pages as well as member pages.
func (l *Language) CoversStaffPages() bool { return l == nil || len(l.loaded().file[Staff]) > 0 }

// Code returns the language's tag, for the lang attribute.
func (l *Language) Code() string {
	if l == nil {
		return "en"
	}
	return l.Tag
}

// Name returns the language's name in that language.
func (l *Language) Name() string {
	if l == nil {
		return "English"
	}
	return l.name
}

// Say translates a complete English sentence, whose placeholders are already filled.
func (l *Language) Say(english string) string {
	if l == nil || english == "" {
		return english
	}
	said, _ := l.find(&l.loaded().all, english)
	return said
}

// Reason translates the reason for a decision. A moderator's free text after the standard sentence stays unchanged.
func (l *Language) Reason(text string) string {
	if current, ok := renamedReasons[text]; ok {
		text = current
	}
	if l == nil || text == "" {
		return text
	}
	if original, denial, note := domain.CutAppealDenied(text); denial != "" {
		sentence, _ := l.find(&l.loaded().reasons, denial)
		return strings.TrimSpace(l.Reason(original) + " " + sentence + " " + l.Reason(note))
	}
	if said, ok := l.find(&l.loaded().reasons, text); ok {
		return said
	}
	if ours, _, own := strings.Cut(text, ". "); own {
		if m, ok := l.loaded().reasons.messages[ours+"."]; ok {
			return m.text + text[len(ours)+1:]
		}
	}
	return text
}

// find translates a complete sentence by exact match, or else by pattern.
func (l *Language) find(p *phrases, english string) (said string, ok bool) {
	if m, ok := p.messages[english]; ok {
		return m.text, true
	}
	for i := range p.patterns {
		if places, ok := p.patterns[i].match(english); ok {
			return l.fill(p.patterns[i].message, places), true
		}
	}
	return english, false
}

// fill inserts the placeholder values of an English sentence into its translation.
func (l *Language) fill(m compactMessage, places []string) string {
	n, _ := strconv.ParseUint(places[0], 10, 64)
	var put []string
	for i, text := range places {
		put = append(put, placeholder(i+1), l.value(text))
	}
	return strings.NewReplacer(put...).Replace(l.form(m, n))
}

// value translates a placeholder's value if it is a time, a sequence of [Parts], or a reason.
func (l *Language) value(text string) string {
	if t, ok := readTime(text); ok {
		return l.Time(t, InFull)
	}
	if said := l.part(text); said != text {
		return said
	}
	return l.Reason(text)
}

// part translates text that consists entirely of [Parts], and returns other text unchanged.
func (l *Language) part(text string) string {
	parts := l.loaded().file[Parts]
	var out strings.Builder
	for rest := text; ; {
		longest := ""
		for english := range parts {
			if len(english) > len(longest) && strings.HasPrefix(rest, english) {
				longest = english
			}
		}
		if longest == "" {
			return text
		}
		out.WriteString(parts[longest].text)
		if rest = rest[len(longest):]; rest == "" {
			return out.String()
		}
	}
}
