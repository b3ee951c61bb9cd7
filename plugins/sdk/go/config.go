package rule

import (
	"bytes"
	"encoding/json"
	"errors"
)

// RegisterConfigured registers a rule that has a configuration. It decodes the operator's JSON configuration into a C,
// and passes it to begin, which returns the evaluation function. The configuration is rejected if begin returns an
// error, or if it has a property that C does not have. The properties match, regex and lists are always allowed: the
// host removes their arrays of entries, and passes on the rest.
func RegisterConfigured[C any](begin func(config C) (func(item Item) Verdict, error)) {
	start = func(config []byte) error {
		var c C
		if err := decode(config, &c); err != nil {
			return err
		}
		f, err := begin(c)
		if err == nil && f == nil {
			err = errors.New("the rule has no evaluation function")
		}
		judge = f
		return err
	}
}

func decode(config []byte, c any) error {
	if len(config) == 0 {
		return nil
	}

	own := map[string]json.RawMessage{}
	if err := json.Unmarshal(config, &own); err != nil {
		return err
	}

	for _, name := range [...]string{"match", "regex", "lists"} {
		delete(own, name)
	}

	rest, err := json.Marshal(own)
	if err != nil {
		return err
	}

	d := json.NewDecoder(bytes.NewReader(rest))
	d.DisallowUnknownFields()
	if err := d.Decode(c); err != nil {
		return err
	}
	return json.Unmarshal(config, c)
}
