package conditionform

import (
	"testing"

	"ticketing/internal/rules/conditions"
)

func TestPreviewHighlights(t *testing.T) {
	config, err := conditions.Parse([]byte(`{"rules":[{"name":"a","when":{"all":[
		{"field":"text","op":"containsWord","value":["win"]},
		{"field":"links.domain","op":"contains","value":["casino"]},
		{"not":{"field":"text","op":"contains","value":["royal"]}},
		{"field":"author.name","op":"contains","value":["at"]}]}}]}`))
	if err != nil {
		t.Fatal(err)
	}
	var got string
	for _, p := range NewHighlighter(Of(&config.Rules[0].When)).Pieces("Win a twin at royal-Casino.example") {
		if p.Mark {
			p.Text = "[" + p.Text + "]"
		}
		got += p.Text
	}
	if want := "[Win] a twin at royal-[Casino].example"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
