package golden

import "testing"

func TestOnlyNewPropertiesNeedFormat9(t *testing.T) {
	for test, want := range map[string]bool{
		`"item": {"author": "Ann", "counts": {"held": 1}, "repeat": 2, "images": []}`: false,

		`"item": {"author": {"name": "Ann"}}`: true,
		`"item": {"reports": 0}`:              true,
		`"lists": {}`:                         true,
		`"want": {"effects": {}}`:             true,
	} {
		if got := NeedsFormat9([]byte(`{"name": "x", "golden": [{` + test + `}]}`)); got != want {
			t.Errorf("%s: got %v", test, got)
		}
	}
}
