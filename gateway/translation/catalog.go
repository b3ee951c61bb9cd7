// Package translation localizes the web pages. Templates, scripts and code are written in English, and each other
// language has a catalog file that maps the English strings to their translations.
package translation

import (
	"embed"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"strconv"
	"strings"
	"sync"

	"golang.org/x/text/feature/plural"
	"golang.org/x/text/language"

	"ticketing/domain"
)

//go:embed languages/*.json
var files embed.FS

// A Language is one that pages can be in. Its methods leave what its file does not have as it is. Nil is English.
type Language struct {
	Tag     string // of BCP 47, such as "de"
	tag     language.Tag
	file    Catalogue
	all     phrases // of every group that is no template's or script's
	reasons phrases // of [Reasons] alone
}

// A Catalogue is the file of a language: groups of English sentences and what they are in it. A group that is named as
// a template or a script is for that one alone, and comes first there. Of the others only these mean something.
type Catalogue map[string]map[string]Message

const (
	Parts   = "parts"   // what may stand at a place of a sentence and is translated, too; names never are
	Reasons = "reasons" // what rules and moderators say of a text, beside words of their own
	Staff   = "staff"   // strings that only moderation and admin pages show
)

// A Message is a sentence with numbered places, such as "{1} comments", or one for each form of a number at the first,
// by the name that Unicode's CLDR gives the form: {"one": "{1} Kommentar", "other": "{1} Kommentare"}.
type Message map[string]string

// always is the form of a message that has only one, and the last of all others.
const always = "other"

// UnmarshalJSON takes a string or an object.
func (m *Message) UnmarshalJSON(b []byte) error {
	if len(b) > 0 && b[0] == '"' {
		var s string
		err := json.Unmarshal(b, &s)
		*m = Message{always: s}
		return err
	}
	return json.Unmarshal(b, (*map[string]string)(m))
}

// Languages returns all but English, by their tags.
var Languages = sync.OnceValues(func() ([]*Language, error) {
	const op = "translation.Languages"
	entries, err := files.ReadDir("languages")
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	var all []*Language
	for _, e := range entries {
		text, err := files.ReadFile(path.Join("languages", e.Name()))
		if err != nil {
			return nil, domain.Wrap(op, err)
		}
		l, err := read(strings.TrimSuffix(e.Name(), ".json"), text)
		if err != nil {
			return nil, domain.Wrap(op, fmt.Errorf("%s: %w", e.Name(), err))
		}
		all = append(all, l)
	}
	return all, nil
})

// read makes a language of its file.
func read(name string, text []byte) (*Language, error) {
	tag, err := language.Parse(name)
	if err != nil {
		return nil, err
	}
	l := &Language{Tag: tag.String(), tag: tag}
	if err := json.Unmarshal(text, &l.file); err != nil {
		return nil, err
	}
	said := make(map[string]Message)
	for group, sentences := range l.file {
		if path.Ext(group) == "" {
			maps.Copy(said, sentences)
		}
	}
	l.all, l.reasons = phrasesOf(said), phrasesOf(l.file[Reasons])
	return l, nil
}

// Catalogue returns the language's file. Nobody changes it.
func (l *Language) Catalogue() Catalogue { return l.file }

// form returns the plural form for a number. The form "zero" overrides the language's rule for 0.
func (l *Language) form(m Message, n uint64) string {
	if s, ok := m["zero"]; ok && n == 0 {
		return s
	}
	if len(m) > 1 {
		const most = 10_000_000 // what the rules want to know of a number is in its last digits
		name := [...]string{plural.Zero: "zero", plural.One: "one", plural.Two: "two", plural.Few: "few",
			plural.Many: "many", plural.Other: always}[plural.Cardinal.MatchPlural(l.tag, int(n%most), 0, 0, 0, 0)]
		if s, ok := m[name]; ok {
			return s
		}
	}
	return m[always]
}

// Count says how many there are of something: of 3 and "comments" what "{1} comments" is.
func (l *Language) Count(n uint64, many string) (string, bool) {
	if l == nil {
		return "", false
	}
	m, ok := l.all.said["{1} "+many]
	if !ok {
		return "", false
	}
	return strings.Replace(l.form(m, n), "{1}", strconv.FormatUint(n, 10), 1), true
}

// Sayer returns what looks up the sentences of a template or a script. Those that the language does not have stay.
func (l *Language) Sayer(file string) Say {
	return func(english string) string {
		if m, ok := l.file[file][english]; ok {
			return m[always]
		}
		if m, ok := l.all.said[english]; ok {
			return m[always]
		}
		return english
	}
}

// Speaks reports whether the language has words for a template or a script alone.
func (l *Language) Speaks(file string) bool { return len(l.file[file]) > 0 }

// CoversStaffPages reports whether the language translates moderation and admin pages as well as member pages.
func (l *Language) CoversStaffPages() bool { return l == nil || len(l.file[Staff]) > 0 }

// Code is the language's tag, for the page's attribute.
func (l *Language) Code() string {
	if l == nil {
		return "en"
	}
	return l.Tag
}

// Name is what its speakers call the language.
func (l *Language) Name() string { return l.Say("English") }

// Say returns what a finished sentence is, whatever stands at its places.
func (l *Language) Say(english string) string {
	if l == nil || english == "" {
		return english
	}
	said, _ := l.find(&l.all, english)
	return said
}

// Reason returns why something was decided: words of rules and of ours, and behind them a person's own, which stay.
func (l *Language) Reason(text string) string {
	if l == nil || text == "" {
		return text
	}
	if original, denial, note := domain.CutAppealDenied(text); denial != "" {
		sentence, _ := l.find(&l.reasons, denial)
		return strings.TrimSpace(l.Reason(original) + " " + sentence + " " + l.Reason(note))
	}
	if said, ok := l.find(&l.reasons, text); ok {
		return said
	}
	if ours, _, own := strings.Cut(text, ". "); own {
		if m, ok := l.reasons.said[ours+"."]; ok {
			return m[always] + text[len(ours)+1:]
		}
	}
	return text
}

// find looks a finished sentence up.
func (l *Language) find(p *phrases, english string) (said string, ok bool) {
	if m, ok := p.said[english]; ok {
		return m[always], true
	}
	for i := range p.shapes {
		if places, ok := p.shapes[i].match(english); ok {
			return l.fill(p.shapes[i].message, places), true
		}
	}
	return english, false
}

// fill puts what stood at the places of an English sentence into one of the language.
func (l *Language) fill(m Message, places []string) string {
	n, _ := strconv.ParseUint(places[0], 10, 64)
	var put []string
	for i, text := range places {
		put = append(put, place(i+1), l.value(text))
	}
	return strings.NewReplacer(put...).Replace(l.form(m, n))
}

// value translates what stands at a place: a time, parts that the language knows, or a reason. All else stays.
func (l *Language) value(text string) string {
	if t, ok := readTime(text); ok {
		return l.Time(t, InFull)
	}
	if said := l.part(text); said != text {
		return said
	}
	return l.Reason(text)
}

// part translates a part that the language knows, or a list of some.
func (l *Language) part(text string) string {
	parts := l.file[Parts]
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
		out.WriteString(parts[longest][always])
		if rest = rest[len(longest):]; rest == "" {
			return out.String()
		}
	}
}
