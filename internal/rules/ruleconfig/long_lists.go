package ruleconfig

import (
	"strings"

	"ticketing/domain"
)

// maxInlineList is the size in bytes above which a list is stored separately from the config, because every node and
// shard holds the config with each rule set.
const maxInlineList = 32 << 10

// A ListStore stores the text of a long list, and returns its digest.
type ListStore func(text []byte) (domain.Digest, error)

// Text returns the list's entries as they would be stored.
func (l *List) Text() []byte {
	entries := make([]string, len(l.Entries))
	for i, e := range l.Entries {
		entries[i] = strings.Join(strings.Fields(e), " ") // collapse whitespace, including line breaks
	}
	return domain.ListText(entries)
}

// StoreIfLong stores a list that is too long to be inline, and replaces its entries with the stored list's digest.
func (l *List) StoreIfLong(store ListStore) error {
	text := l.Text()
	if l.Stored != "" || len(text) <= maxInlineList {
		return nil
	}

	d, err := store(text)
	if err != nil {
		return err
	}
	l.Entries = nil
	l.Stored = d.String()
	return nil
}

// StoreLongLists moves the long lists out of a configuration that exceeds [domain.MaxRuleConfig].
func StoreLongLists(config []byte, store ListStore) ([]byte, error) {
	if len(config) <= domain.MaxRuleConfig {
		return config, nil
	}
	return Each(config, func(l *List) error { return l.StoreIfLong(store) })
}
