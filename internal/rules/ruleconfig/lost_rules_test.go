package ruleconfig

import (
	"slices"
	"testing"
)

func TestLostNamesRules(t *testing.T) {
	got := Lost([]byte(`{"rules":[{"name":"A"},{"name":"B"},{"name":"C"}],"namedLists":{"x":{}}}`),
		[]byte(`{"rules":[{"name":"A"},{"name":"C"}]}`))
	if !slices.Equal(got, []string{`the rule "B"`}) {
		t.Errorf("got %q", got)
	}
}
