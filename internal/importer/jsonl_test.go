package importer

import "testing"

func TestTableIsNoJSONLines(t *testing.T) {
	for first, table := range map[string]bool{"id,text": true, `"id";"text"`: true,
		`{"a":1,"b":2}`: false, "// a, b": false} {
		if err := otherKind([]byte(first)); (err != nil) != table {
			t.Errorf("%s: %v", first, err)
		}
	}
}
