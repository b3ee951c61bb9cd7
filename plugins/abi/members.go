package abi

import (
	"encoding/json"
	"fmt"

	"ticketing/domain"
	"ticketing/internal/textfile"
)

// unknownMember returns an error that names an unknown property of a manifest and lists the valid ones. It returns nil
// if all properties are known, even if the manifest has other errors.
func unknownMember(manifest []byte) error {
	if err := textfile.Unknown(manifest, "it", textfile.Members[domain.Manifest]()); err != nil {
		return err
	}

	var m struct {
		Limits json.RawMessage
		Golden []json.RawMessage
	}
	if json.Unmarshal(manifest, &m) != nil {
		return nil
	}
	if err := textfile.Unknown(m.Limits, "limits", textfile.Members[domain.RuleLimits]()); err != nil {
		return err
	}

	for i, test := range m.Golden {
		at := fmt.Sprintf("golden[%d]", i)
		if err := textfile.Unknown(test, at, textfile.Members[domain.GoldenCase]()); err != nil {
			return err
		}
		var c struct{ Item, Want json.RawMessage }
		if json.Unmarshal(test, &c) != nil {
			continue
		}
		if err := textfile.Unknown(c.Item, at+".item", textfile.Members[domain.GoldenItem]()); err != nil {
			return err
		}
		if err := textfile.Unknown(c.Want, at+".want", textfile.Members[domain.GoldenWant]()); err != nil {
			return err
		}
	}
	return nil
}
