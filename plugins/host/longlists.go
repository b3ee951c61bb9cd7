package host

import (
	"bytes"
	"context"
	"encoding/json"

	"ticketing/domain"
)

// longName begins what a configuration has in the place of a long list: its digest, by which it is stored beside the
// modules.
const longName = `"sha256:`

// withLists returns a configuration with the entries of the long lists that it names.
func (h *Host) withLists(ctx context.Context, config []byte) ([]byte, error) {
	return replaceLists(config, func(d domain.Digest) (any, error) {
		text, err := h.fetch(ctx, d)
		if err != nil {
			return nil, err
		}
		return domain.ListEntries(text), nil
	})
}

// LongLists returns the long lists that a configuration names, each as often as it does.
func LongLists(config []byte) (all []domain.Digest) {
	_, _ = replaceLists(config, func(d domain.Digest) (any, error) { // what is wrong is said when it is loaded
		all = append(all, d)
		return nil, nil
	})
	return append(all, namedLists(config)...)
}

// withoutLists returns a configuration with empty lists where it names long ones, which is what a schema has to know.
func withoutLists(config []byte) []byte {
	short, err := replaceLists(config, func(domain.Digest) (any, error) { return []string{}, nil })
	if err != nil {
		return config
	}
	return short
}

// replaceLists replaces the names of long lists in the member match. A configuration that is wrong stays as it is.
func replaceLists(config []byte, entries func(domain.Digest) (any, error)) ([]byte, error) {
	var members map[string]json.RawMessage
	var match []json.RawMessage
	if !bytes.Contains(config, []byte(longName)) || json.Unmarshal(config, &members) != nil ||
		json.Unmarshal(members["match"], &match) != nil {
		return config, nil
	}

	for i, raw := range match {
		var set map[string]json.RawMessage
		if json.Unmarshal(raw, &set) != nil {
			continue
		}
		for _, kind := range []string{"words", "domains"} {
			var d domain.Digest
			if !bytes.HasPrefix(set[kind], []byte(longName)) || json.Unmarshal(set[kind], &d) != nil {
				continue
			}
			list, err := entries(d)
			if err != nil {
				return nil, err
			}
			if set[kind], err = marshal(list); err != nil {
				return nil, err
			}
		}
		var err error
		if match[i], err = marshal(set); err != nil {
			return nil, err
		}
	}

	var err error
	if members["match"], err = marshal(match); err != nil {
		return nil, err
	}
	return marshal(members)
}
