package node

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/client"
	"ticketing/domain"
)

func TestTypesAndContextNeedTheUpgrade(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	closeNode(t, program{newest: domain.Format8}.open(t, fs))
	n := program{newest: domain.Format9}.open(t, fs)
	defer closeNode(t, n)

	s := newErasureScenario(t, n, 1)
	send := func(item client.JudgedText) int {
		item.Author.ID = "kim"
		item.Keep = true
		return statusOfError(second(s.api.Judge(t.Context(), scenarioSpace, item)))
	}
	check := func(want int) {
		for _, item := range []client.JudgedText{
			{ID: "type", Type: "login"},
			{ID: "title", Title: "Road bike"},
			{ID: "attributes", Text: "Hello.", Attributes: map[string]any{"price": 4}},
			{ID: "context", Text: "Hello.", Context: []client.ContextMessage{{ID: "0", Author: client.Writer{ID: "bo"}}}},
		} {
			if got := send(item); got != want {
				t.Errorf("in format %d, the item with %s has the error status %d, want %d", n.Format(), item.ID, got, want)
			}
		}
		if got := send(client.JudgedText{ID: "plain", Text: "Hello."}); got != 0 {
			t.Errorf("in format %d, a plain item has the error status %d", n.Format(), got)
		}
	}

	check(400)
	raised(t, n, domain.Format9)
	check(0)
}
