package ruleitem

import (
	"encoding/hex"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
)

// An Identifier is a part of a test item that can point to a person.
type Identifier struct {
	Name string // for users
	// Replace puts a made-up value in its place, if the item has one. It modifies nothing that copies of the item
	// share.
	Replace func(*domain.TestItem)
}

var (
	emailAddress = regexp.MustCompile(`[\pL\pN._%+-]+@(?:[\pL\pN-]+\.)+\pL{2,}`)
	mention      = regexp.MustCompile(`(^|[\s(>*_])@[\w-]+`)
)

// Identifiers returns the parts of an item from [Describe] that a test should not have unless it needs them.
func Identifiers() []Identifier {
	return []Identifier{
		{"author.name", func(t *domain.TestItem) { replaceIfSet(&t.Author.Name, "Member") }},
		{"author.handle", func(t *domain.TestItem) { replaceIfSet(&t.Author.Handle, "member") }},
		{"author.id", func(t *domain.TestItem) { replaceIfSet(&t.Author.ID, "author-1") }},
		{"author.url", func(t *domain.TestItem) { replaceIfSet(&t.Author.URL, "https://example.com/") }},
		{"author.emailDomain", func(t *domain.TestItem) { replaceIfSet(&t.Author.EmailDomain, "example.com") }},
		{"author.attributes", func(t *domain.TestItem) { t.Author.Attributes = nil }},
		{"attributes", func(t *domain.TestItem) { t.Attributes = nil }},
		{"ids.author", func(t *domain.TestItem) { t.IDs.Author = domain.ID{} }},
		{"ids.item", func(t *domain.TestItem) { t.IDs.Item = domain.ID{} }},
		{"ids.post", func(t *domain.TestItem) { t.IDs.Post = domain.ID{} }},
		{"ids.parent", func(t *domain.TestItem) { t.IDs.Parent = domain.ID{} }},
		{"topic.id", func(t *domain.TestItem) { t.Topic.ID = domain.ID{} }},
		{"at", func(t *domain.TestItem) { t.At = time.Time{} }},
		{"exact account age", func(t *domain.TestItem) { t.Author.AgeHours = math.Floor(t.Author.AgeHours*10) / 10 }},
		{"image hashes", removeImageHashes},
		{"model.embedding", removeEmbedding},
		{"email addresses", func(t *domain.TestItem) { replaceInTexts(t, emailAddress, "member@example.com") }},
		{"mentions", func(t *domain.TestItem) { replaceInTexts(t, mention, "$1@member") }},
	}
}

func replaceIfSet(value *string, with string) {
	if *value != "" {
		*value = with
	}
}

func removeImageHashes(t *domain.TestItem) {
	t.Images = slices.Clone(t.Images)
	for i := range t.Images {
		t.Images[i].SHA256 = domain.RuleImageDigest{}
		t.Images[i].PDQ = domain.PDQ{}
	}
}

func removeEmbedding(t *domain.TestItem) {
	if t.Model != nil {
		t.Model = new(*t.Model)
		t.Model.Embedding = nil
	}
}

func replaceInTexts(t *domain.TestItem, pattern *regexp.Regexp, with string) {
	t.Title = pattern.ReplaceAllString(t.Title, with)
	t.Text = pattern.ReplaceAllString(t.Text, with)
	t.Source = pattern.ReplaceAllString(t.Source, with)
	if t.Body != nil {
		t.Body = new(pattern.ReplaceAllString(*t.Body, with))
	}
	if t.PreviousSource != nil {
		t.PreviousSource = new(pattern.ReplaceAllString(*t.PreviousSource, with))
	}

	t.AltTexts = slices.Clone(t.AltTexts)
	for i, alt := range t.AltTexts {
		t.AltTexts[i] = pattern.ReplaceAllString(alt, with)
	}
}

// Renamer replaces the text and the identifiers of a real item by those of its stand-in, in values that a rule stored.
func Renamer(actual, standIn *domain.Item) *strings.Replacer {
	const minLength = 3 // shorter names occur in other values by chance

	var pairs []string
	with := identifiersOf(standIn)
	for i, old := range identifiersOf(actual) {
		if len(old) >= minLength && old != with[i] {
			pairs = append(pairs, old, with[i])
		}
	}
	return strings.NewReplacer(pairs...)
}

// RenameState returns a copy of an item's state, with the identifiers of a stand-in in its keys and values.
func RenameState(actual, standIn *domain.TestItem) *domain.TestState {
	if actual.State == nil {
		return nil
	}
	renamer := Renamer(Build(actual), Build(standIn))
	rename := func(encoded string) string {
		raw, _ := DecodeBytes(encoded) // the item has passed Check
		return EncodeBytes(renamer.Replace(raw))
	}

	state := *actual.State
	state.Values = map[string]string{}
	for key, value := range actual.State.Values {
		state.Values[rename(key)] = rename(value)
	}
	state.Counters = slices.Clone(state.Counters)
	for i, counter := range state.Counters {
		state.Counters[i].Key = rename(counter.Key)
	}
	return &state
}

func identifiersOf(item *domain.Item) []string {
	var s domain.Signals
	if item.Signals != nil {
		s = *item.Signals
	}

	topic, _ := item.Topic()
	all := []string{item.Text}
	for _, id := range []domain.ID{item.ID, item.Post, item.Parent, item.Author.ID, topic.ID} {
		if id.IsZero() {
			all = append(all, "", "", "")
		} else {
			all = append(all, id.String(), string(id[:]), hex.EncodeToString(id[:]))
		}
	}
	return append(all, item.ExternalAuthor, s.EmailDomain, item.Author.Name, s.Handle)
}
