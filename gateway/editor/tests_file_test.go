package editor

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"

	"ticketing/domain"
)

func TestAppendTestKeepsTheFile(t *testing.T) {
	const before = "[\n\t{ \"name\": \"a <b>\",\n\t  \"item\": {\"text\": \"]\"} }"
	got, err := appendTest(before+"\n]\n\n", &domain.TestItem{Text: "a\n<b>"}, domain.ActionHold)
	want := before + ",\n  " + `{"name":"a <b> (2)","item":{"text":"a\n<b>"},"want":{"action":"hold"}}` + "\n]\n"
	if err != nil || got != want {
		t.Errorf("got %v:\n%s\nwant:\n%s", err, got, want)
	}
}

// A list gains exactly one test, with the sample's text and a valid name. Anything else is refused.
func FuzzAppendTest(f *testing.F) {
	for _, file := range []string{"", " \n", "[]", "[ ]\n", "null", "{}", "[{}]", "[null]", "[1]", `[{"name":"x"},`} {
		f.Add(file, "x")
		f.Add(file, strings.Repeat("€", 99)+"\"")
	}
	f.Fuzz(func(t *testing.T, file, text string) {
		out, err := appendTest(file, &domain.TestItem{Kind: "post", Text: text}, domain.ActionFlag)
		if domain.KindOf(err) == domain.Invalid || !utf8.ValidString(text) { // forms refuse invalid UTF-8
			return
		}
		var before, after []json.RawMessage
		_ = json.Unmarshal([]byte(file), &before) // a blank file has no tests
		if err := json.Unmarshal([]byte(out), &after); err != nil || len(after) != len(before)+1 {
			t.Fatalf("%q became %q: %v", file, out, err)
		}
		var added domain.GoldenCase
		err = json.Unmarshal(after[len(before)], &added)
		if err != nil || added.Item.Text != text || added.Name == "" || len(added.Name) > 100 {
			t.Errorf("added %s: %v", after[len(before)], err)
		}
	})
}
