package ruleconfig

import (
	"bytes"
	"encoding/json"
	"fmt"
)

// SetRefs returns the named lists that the sets of a plugin's "match" property use in place of their entries, as in
// {"words": {"list": "slurs"}}. Their Rule is empty. A malformed configuration has none.
func SetRefs(config []byte) (refs []ListRef) {
	var all struct{ Match []json.RawMessage }
	if !bytes.Contains(config, []byte(`"list"`)) || json.Unmarshal(config, &all) != nil {
		return nil
	}

	for i, raw := range all.Match {
		var set map[string]json.RawMessage
		if json.Unmarshal(raw, &set) != nil {
			continue
		}
		for _, kind := range []string{Words, Domains} {
			var ref struct{ List string }
			if json.Unmarshal(set[kind], &ref) == nil && ref.List != "" {
				refs = append(refs, ListRef{Path: fmt.Sprintf("match[%d].%s", i, kind), List: ref.List, Kind: kind})
			}
		}
	}
	return refs
}
