package web

import (
	"context"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

func TestMarked(t *testing.T) {
	for _, tc := range []struct {
		text, want string
		words      []string
	}{
		{"Check  OUT\nmy channel", "[Check  OUT\nmy] [channel]", []string{"check out my", "channel"}},
		{"a category of cats", "a category of cats", []string{"cat"}},
		{"a category of cats", "a [category] of [cats]", []string{"cat*"}},
		{"see bit.ly/x", "see [bit.ly]/x", []string{"bit.ly"}},
		{"über ÜBER", "[über] [ÜBER]", []string{"über"}},
		{"abc", "[abc]", []string{"abc", "*b*", "ab*"}},
		{"<b>x</b>", "<b>[x]</b>", []string{"x"}},
		{"İstanbul x", "İstanbul [x]", []string{"x"}}, // its lower case is longer
		{"", "", []string{"x", "", "*"}},
		// just where a moderator needs it: the disguised ones
		{"go to ｂｉｔ.ly or bit\u200b.ly", "go to [ｂｉｔ.ly] or [bit\u200b.ly]", []string{"bit.ly"}},
		{"k\u0336y\u0336s and 本人提供代写服务", "[k\u0336y\u0336s] and 本人提供[代写]服务", []string{"kys", "代写"}},
		{"one Don’t two", "one [Don’t] two", []string{"don't"}},
	} {
		var b strings.Builder
		var list []words.Entry
		for _, w := range tc.words {
			list = append(list, words.Entry{Spelled: w, Domain: strings.Contains(w, ".")})
		}
		for _, p := range Marked(tc.text, words.NewMarker(list)) {
			if p.Mark {
				b.WriteString("[" + p.Text + "]")
			} else {
				b.WriteString(p.Text)
			}
		}
		if b.String() != tc.want {
			t.Errorf("%q: %q, want %q", tc.text, b.String(), tc.want)
		}
	}
}

// store is where long lists are.
type store map[domain.Digest]string

func (s store) List(_ context.Context, d domain.Digest) ([]byte, error) {
	text, ok := s[d]
	if !ok {
		return nil, domain.Errorf(domain.Unavailable, "Nobody answers.")
	}
	return []byte(text), nil
}

// Words are marked wherever their list is stored, and also if it could not be read the first time.
func TestMarksOfLongLists(t *testing.T) {
	d := domain.DigestOf([]byte("gamma\ndelta"))
	config := []byte(`{"match": [{"words": ["alpha"]}, {"words": "` + d.String() + `"}, {"domains": ["b.example"]}]}`)
	s := store{}
	m := NewMarks(s)
	const text = "alpha gamma b.example"
	if marked := Marked(text, m.Named(t.Context(), config)); len(marked) != 3 {
		t.Errorf("%+v", marked)
	}
	s[d] = "gamma\ndelta"
	if marked := Marked(text, m.Named(t.Context(), config)); len(marked) != 5 || marked[2] != (Piece{"gamma", true}) {
		t.Errorf("%+v", marked)
	}
}

func FuzzMarked(f *testing.F) {
	f.Add("Check out my channel", "check out")
	f.Add("İ ß ǅ\xff", "*i*")
	f.Fuzz(func(t *testing.T, text, word string) {
		var b strings.Builder
		for _, p := range Marked(text, words.NewMarker([]words.Entry{{Spelled: word}, {Spelled: "a"}})) {
			b.WriteString(p.Text)
		}
		if b.String() != text {
			t.Errorf("%q became %q", text, b.String())
		}
	})
}

func TestBytesText(t *testing.T) {
	for n, want := range map[uint64]string{0: "0 KiB", 1023: "1 KiB", 4 << 10: "4 KiB", 1<<20 - 1: "1.0 MiB", 700 << 20: "700 MiB", 1500 << 20: "1.5 GiB", 50 << 30: "50 GiB", 9 << 40: "9.0 TiB", 1 << 60: "1048576 TiB"} {
		if got := BytesText(n); got != want {
			t.Errorf("%d: %s, not %s", n, got, want)
		}
	}
}
