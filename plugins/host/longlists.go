package host

import (
	"bytes"
	"context"
	"encoding/json"

	"ticketing/domain"
)

// listRefPrefix starts a reference to a long list. Such lists are stored beside the modules, and a configuration holds
// only their digests.
const listRefPrefix = `"sha256:`

// withLists returns the configuration with the list references in its member "match" replaced by the stored entries.
func (h *Host) withLists(ctx context.Context, config []byte) ([]byte, error) {
	return replaceLists(config, func(d domain.Digest) (any, error) {
		text, err := h.fetch(ctx, d)
		if err != nil {
			return nil, err
		}
		return domain.ListEntries(text), nil
	})
}

// LongLists returns the digests of the stored lists that a configuration refers to, including duplicates.
func LongLists(config []byte) (all []domain.Digest) {
	_, _ = replaceLists(config, func(d domain.Digest) (any, error) { // errors are reported on loading
		all = append(all, d)
		return nil, nil
	})
	return append(all, namedLists(config)...)
}

// withoutLists returns the configuration with the list references in its member "match" replaced by empty arrays, for
// schema validation.
func withoutLists(config []byte) []byte {
	short, err := replaceLists(config, func(domain.Digest) (any, error) { return []string{}, nil })
	if err != nil {
		return config
	}
	return short
}

// replaceLists replaces each list reference in the member "match" with the result of entries. It leaves malformed parts
// unchanged.
func replaceLists(config []byte, entries func(domain.Digest) (any, error)) ([]byte, error) {
	var members map[string]json.RawMessage
	var match []json.RawMessage
	if !bytes.Contains(config, []byte(listRefPrefix)) || json.Unmarshal(config, &members) != nil ||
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
			if !bytes.HasPrefix(set[kind], []byte(listRefPrefix)) || json.Unmarshal(set[kind], &d) != nil {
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
