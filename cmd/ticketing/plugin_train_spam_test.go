package main

import (
	"strings"
	"testing"

	"ticketing/test/testutil/racerun"
)

// Rejections without a reason, of content that the spam rule did not hold, teach it nothing.
func TestPluginTrainSpam(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	l := server(t)
	judged(t, l, 24, func(i int) bool { return i%2 == 0 })
	if line := fail(t, "", "plugin", "train", "spam"); !strings.Contains(line, "Found 0 and") {
		t.Errorf("%q", line)
	}
	if line := fail(t, "", "plugin", "train", "spam", "--out", "x.wasm"); !strings.Contains(line, "only to toxicity") {
		t.Errorf("%q", line)
	}
}
