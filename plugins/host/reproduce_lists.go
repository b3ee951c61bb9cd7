package host

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/text/words"
)

// maxCopiedEntries is the length up to which a stored list is copied whole into a test. A manifest has no room for long
// lists.
const maxCopiedEntries = 100

// portableSettings returns a test that has a configuration and its lists, and refers to nothing on this server.
func (h *Host) portableSettings(ctx context.Context, module *admittedModule, config []byte,
	in *domain.RuleInput) (test domain.GoldenTest, err error) {
	entries := func(d domain.Digest) ([]string, error) {
		text, err := h.fetch(ctx, d)
		return relevantEntries(domain.ListEntries(text), in), err
	}

	pins := ruleconfig.Pins(config)
	test.Lists = map[string][]string{}
	for _, ref := range module.listRefs(config) {
		var d domain.Digest
		if test.Lists[ref.List] != nil || d.UnmarshalText([]byte(pins[ref.List].Digest)) != nil {
			continue
		}
		if test.Lists[ref.List], err = entries(d); err != nil {
			return test, err
		}
	}
	if len(test.Lists) > 0 {
		config = ruleconfig.WithPins(config, nil)
	}
	if len(config) == 0 {
		config = []byte("{}")
	}

	test.Config, err = replaceLists(config, func(d domain.Digest) (any, error) { return entries(d) })
	return test, err
}

// relevantEntries shortens a long list to the entries that occur in the item or in the rule's explanation.
func relevantEntries(entries []string, in *domain.RuleInput) []string {
	if len(entries) <= maxCopiedEntries {
		return entries
	}

	item := &in.Item
	s := signalsOf(item)
	folder := words.NewFolder(words.Newest)
	texts := bareLetters(&folder, fmt.Sprintln(item.Title, item.Text, item.Source, item.Author.Name, item.AuthorID(),
		s.Handle, s.EmailDomain, s.Attributes, s.ItemAttributes, in.Outcome.Detail, in.Outcome.Matches))
	return slices.DeleteFunc(entries, func(e string) bool { return !bytes.Contains(texts, bareLetters(&folder, e)) })
}

// bareLetters folds a text, and removes its accents, punctuation and spaces. A test needs the entries that the rule has
// narrowly missed too.
func bareLetters(folder *words.Folder, text string) []byte {
	return bytes.Map(func(r rune) rune {
		if unicode.In(r, unicode.Mn, unicode.P, unicode.Z) {
			return -1
		}
		return r
	}, norm.NFD.Bytes(folder.Append(nil, text)))
}
