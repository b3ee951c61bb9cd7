package adapters

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
	"pgregory.net/rapid"

	"ticketing/domain"
)

// Parts are valid and within the limit, and every stretch of 100 bytes is whole in one of them.
func TestSplit(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var b strings.Builder
		gaps := rapid.SampledFrom([]string{" ", "\u3000", "é", "😀😀😀"})
		usual := gaps.Draw(t, "usual gap")
		for i := range rapid.IntRange(0, 1_500).Draw(t, "words") {
			fmt.Fprint(&b, i, usual) // numbered, so that each part occurs once
		}
		text, limit := b.String(), rapid.IntRange(2*overlap+1, 2_000).Draw(t, "limit")
		covered := 0
		for i, part := range split(text, limit) {
			start := strings.Index(text, part)
			if !utf8.ValidString(part) || utf8.RuneCountInString(part) > limit || start < 0 ||
				start > max(covered-100, 0) || start+len(part) <= covered {
				t.Fatalf("part %d starts at %d, after %d bytes: %q", i, start, covered, part)
			}
			covered = start + len(part)
		}
		if covered != len(text) {
			t.Fatalf("the parts end at %d of %d bytes", covered, len(text))
		}
	})
}

func FuzzInput(f *testing.F) {
	for _, seed := range []string{`"a"`, `["a",""]`, `[{"type":"text","text":"a"}]`, `[`, `["a",`, `[{"type":`, `[}`,
		`[{"type":"image_url","image_url":{"url":"data:image/png;base64,QU\/D"}}]`} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var in input
		if json.Unmarshal(b, &in) == nil && (len(in.texts) == 0 || len(in.texts) > maxInputs ||
			len(in.images) > domain.MaxImages || in.imageBytes > len(b) || !jsontext.Value(b).IsValid()) {
			t.Errorf("%q is accepted as %q with %d images", b, in.texts, len(in.images))
		}
	})
}

// No content of an event is an error, because the module would deliver the event unchecked.
func FuzzMatrixContent(f *testing.F) {
	f.Add([]byte(`{"body":"> <@a> b\n\nc","formatted_body":"<mx-reply>b</mx-reply>c","m.relates_to":{"m.in_reply_to":{}}}`))
	f.Add([]byte(`{"body":[],"m.new_content":{"body":1,"formatted_body":"<a href=\"x\">"},"m.relates_to":{"key":0}}`))
	f.Fuzz(func(t *testing.T, content []byte) {
		if v := jsontext.Value(content); v.Kind() != '{' || !v.IsValid() {
			return
		}
		var e matrixEvent
		if err := json.Unmarshal(fmt.Appendf(nil, `{"content":%s}`, content), &e); err != nil {
			t.Errorf("%s: %v", content, err)
		}
		if text, _ := e.text(); !utf8.ValidString(text) {
			t.Errorf("%s: %q", content, text)
		}
	})
}
