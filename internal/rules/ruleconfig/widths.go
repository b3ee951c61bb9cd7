package ruleconfig

import (
	"bytes"
	"slices"

	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/lists"
	"ticketing/internal/text/words"
)

// InlineWords returns the words and phrases that a configuration lists itself, in its sets or its conditions.
func InlineWords(config []byte) (all []string) {
	_, _ = editWords(config, func(entries []string) []string { // a malformed configuration has none
		all = append(all, entries...)
		return entries
	})
	return all
}

// HasUnmarkedWords reports whether [WithStoredWords] can change a configuration.
func HasUnmarkedWords(config []byte) bool {
	// In JSON, a full-width letter starts in one of these ways. Most configurations need no decoding.
	starts := []string{"\xef\xbc", "\xef\xbd", `\uf`, `\uF`}
	if !slices.ContainsFunc(starts, func(start string) bool { return bytes.Contains(config, []byte(start)) }) {
		return false
	}
	return slices.ContainsFunc(InlineWords(config), words.NeedsWidthMark)
}

// WithStoredWords applies [lists.StoredWords] to the inline words of a configuration. before has the entries of the
// rule so far. A malformed configuration is returned as it is, for validation to report.
func WithStoredWords(config []byte, before []string) []byte {
	unmarked := slices.DeleteFunc(slices.Clone(before), func(entry string) bool { return !words.NeedsWidthMark(entry) })
	next, err := editWords(config, func(entries []string) []string { return lists.StoredWords(entries, unmarked) })
	if err != nil {
		return config
	}
	return next
}

// editWords replaces each inline list of words. It encodes the configuration again only if an entry changes.
func editWords(config []byte, edit func([]string) []string) ([]byte, error) {
	config, err := Each(config, func(l *List) error {
		if l.Kind == Words && len(l.Entries) > 0 {
			l.Entries = edit(l.Entries)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}

	c, err := conditions.Decode(config)
	if err != nil { // the configuration of another plugin
		return config, nil
	}
	changed := false
	for _, leaf := range c.Leaves() {
		if except := edit(leaf.Except); !slices.Equal(except, leaf.Except) {
			leaf.Except = except
			changed = true
		}
		if op, _ := leaf.Operator(); op.Value == conditions.Words && !conditions.IsIdentifier(leaf.Field) {
			changed = editValue(leaf, edit) || changed
		}
	}

	if !changed {
		return config, nil
	}
	return c.Marshal()
}

// editValue edits the strings of a leaf, and reports whether they changed. A single string does not become a list.
func editValue(leaf *conditions.Node, edit func([]string) []string) bool {
	entries := edit(leaf.Strings())
	if slices.Equal(entries, leaf.Strings()) {
		return false
	}

	if _, single := leaf.Value.(string); single {
		leaf.Value = entries[0]
	} else {
		leaf.Value = entries
	}
	return true
}
