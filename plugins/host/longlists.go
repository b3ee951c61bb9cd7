package host

import (
	"bytes"
	"context"
	"encoding/json"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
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

// pinsMember maps the names of the lists that a configuration uses to their digests.
const pinsMember = "namedLists"

// listDigest returns the stored list that a set's words or domains refer to, by its digest or by a pinned name. ok is
// false for any other value.
func listDigest(value json.RawMessage, pins map[string]conditions.NamedList) (d domain.Digest, named, ok bool) {
	if bytes.HasPrefix(value, []byte(listRefPrefix)) {
		err := json.Unmarshal(value, &d)
		return d, false, err == nil
	}

	var ref struct{ List string }
	if json.Unmarshal(value, &ref) != nil {
		return d, false, false
	}
	pin, ok := pins[ref.List]
	return pin.Digest, true, ok
}

// replaceLists replaces each list reference in the member "match" with the result of entries. If a reference has a
// name, it also removes the pins, which the plugin's schema does not expect. It leaves malformed parts unchanged.
func replaceLists(config []byte, entries func(domain.Digest) (any, error)) ([]byte, error) {
	var members map[string]json.RawMessage
	var match []json.RawMessage
	if !bytes.Contains(config, []byte(listRefPrefix)) || json.Unmarshal(config, &members) != nil ||
		json.Unmarshal(members["match"], &match) != nil {
		return config, nil
	}

	var pins map[string]conditions.NamedList
	_ = json.Unmarshal(members[pinsMember], &pins) // without pins, a named reference is reported as malformed

	for i, raw := range match {
		var set map[string]json.RawMessage
		if json.Unmarshal(raw, &set) != nil {
			continue
		}
		for _, kind := range []string{"words", "domains"} {
			d, named, ok := listDigest(set[kind], pins)
			if !ok {
				continue
			}
			if named {
				delete(members, pinsMember)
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
