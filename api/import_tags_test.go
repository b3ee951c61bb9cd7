package api

import (
	"encoding/json"
	"slices"
	"testing"
)

func FuzzRowTags(f *testing.F) {
	for _, text := range []string{`["a b", " c", ""]`, `"a, b"`, `null`, `[1]`, `{}`} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var tags, again RowTags
		if json.Unmarshal([]byte(text), &tags) != nil {
			return
		}

		sent, err := json.Marshal(tags)
		if err == nil {
			err = json.Unmarshal(sent, &again)
		}
		if err != nil || !slices.Equal(tags.List(), again.List()) {
			t.Errorf("%q became %q: %v", tags, again, err)
		}
	})
}
