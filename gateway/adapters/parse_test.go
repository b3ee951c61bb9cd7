package adapters

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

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
	f.Add([]byte(`{"body":"> <@a> b\n\nc","formatted_body":"<mx-reply>b</mx-reply>c",` +
		`"m.relates_to":{"m.in_reply_to":{"event_id":"$1"}}}`))
	f.Add([]byte(`{"body":[],"m.new_content":{"body":1,"formatted_body":"<a href=\"x\">"},"m.relates_to":{"key":0}}`))
	f.Add([]byte(`{"body":"[@a:b.c](https://matrix.to/#/%40a:b.c) é](mxc://b/c) matrix:r/a:b/e/c?via=d"}`))
	f.Add([]byte(`{"m.poll":{"question":{"m.text":"a"},"answers":[0,{"m.text":[1,{}]}]},"itemtypes":[{}]}`))
	f.Fuzz(func(t *testing.T, content []byte) {
		if v := jsontext.Value(content); v.Kind() != '{' || !v.IsValid() {
			return
		}
		var e matrixEvent
		if err := json.Unmarshal(fmt.Appendf(nil, `{"type":"m.room.message","content":%s}`, content), &e); err != nil {
			t.Errorf("%s: %v", content, err)
		}
		if r, _ := e.read(); !utf8.ValidString(r.text + r.names.lines() + r.addresses.lines()) {
			t.Errorf("%s: %+v", content, r)
		}
	})
}

// A web link stays whole, whichever references and punctuation surround it.
func TestReferencesHideNoLink(t *testing.T) {
	piece := rapid.SampledFrom([]string{"@a:b.org", "#a:b.org", "!a:b.org", "https://matrix.to/#/@a:b.org",
		"https://matrix.to/#/!a:b.org/$e?via=b.org", "matrix:u/a:b.org", "mxc://b.org/a", "[a](matrix:r/a:b.org)",
		"[", "](", ")", "@", "#a:", "?via=", "/", ".", ":", "%", " ", "é"})
	rapid.Check(t, func(t *rapid.T) {
		const link = "https://evil.example/path"
		around := func(name string) string { return strings.Join(rapid.SliceOfN(piece, 0, 4).Draw(t, name), "") }
		text := around("before") + link + around("after")
		if read := new(reading).withoutReferences(text); !strings.Contains(read, "://evil.example/path") {
			t.Fatalf("%q is read as %q", text, read)
		}
	})
}

func TestAdjacentReferences(t *testing.T) {
	for text, want := range map[string]string{ // empty if the text stays as it is
		"@ann:b.org/@bob:b.org":                "ann/ bob",
		"@ann:b.org.@io:b.org":                 "ann. io",
		"@ann:b.org...@bob:b.org...":           "ann... bob...",
		"@ann:b.org@bob:b.org&@ann:b.org":      "ann bob& ann",
		"@ann:b.org/#help:b.org":               "ann/ #help",
		"[Ann](matrix:u/ann:b.org)/@bob:b.org": "Ann / bob",
		"@ann:b.org,@a:evil.example/path":      "ann,@a:evil.example/path",

		"@a:evil.example/@channel":            "",
		"@a:evil.example/#offer":              "",
		"@a:evil.example/@bob:b.org/path":     "",
		"@a:evil.example/@bob:b.org?offer":    "",
		"@a:evil.example/mxc://b.org/offer":   "",
		"@ann:b.org/@a:www.evil.example":      "",
		"evil.example/@ann:b.org/@bob:b.org":  "",
		"https://@ann:b.org@bob:evil.example": "",
	} {
		if got := new(reading).withoutReferences(text); got != cmp.Or(want, text) {
			t.Errorf("%q is read as %q", text, got)
		}
	}
}

func TestRefusalsPromiseNoReview(t *testing.T) {
	for reason, want := range map[string]string{
		"A moderator will check it first: it contains several links.":    "It contains several links.",
		"A moderator will check it first.":                               "",
		"A moderator will look at it because of the rule casino.":        "",
		"An automatic check flagged it, so a moderator will look at it.": "An automatic check flagged it.",
		"Several new accounts posted similar content within a short time, so it needs a review first.": "Several new " +
			"accounts posted similar content within a short time.",
		"It needs a further check before it is published.":               "",
		"No links to example.com, please. Your message is under review.": "No links to example.com, please.",
		"It looks like spam: it contains a link.":                        "It looks like spam: it contains a link.",
	} {
		if got := withoutPromise(reason); got != want {
			t.Errorf("%q: %q, want %q", reason, got, want)
		}
	}
}
