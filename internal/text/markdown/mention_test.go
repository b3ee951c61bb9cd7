package markdown

import (
	"slices"
	"strings"
	"testing"

	"github.com/yuin/goldmark/ast"
)

var mentionCases = []struct{ source, want string }{
	{"@ann", "ann"},
	{"Thanks, @Ann and @bob-2! (@ann, again)", "ann bob-2"},
	{"@ann_lee_smith and **@bob** and _@cy_", "ann_lee_smith bob cy"},
	{"@ann.\n@bob's turn, @cy-", "ann bob cy"},
	{"# @ann\n\n* @bob", "ann bob"},
	{"谢谢@ann的回答", "ann"},
	{"`@ann` and\n```\n@bob\n```\n\n    @cy", ""},
	{"[@ann](https://example.org) https://example.org/@bob https://example.org/?a,@cy", ""},
	{"ann@example.org <bob@example.org> a_@example b+@example @example.org", ""},
	{"@ann@social.example example.org/@bob \\@cy", ""},
	{"＠annさん、＠Ｂｏｂ！", "ann bob"},
	{"@ann/@ben+@cy", "ann ben cy"},
	{"@ann-@ben and (＠cy/＠dee)", "ann ben cy"},
	{"ann＠example.org ＠ann＠social.example /@bob a/@cy", ""},
	{"> @ann said\n\n@bob", "bob"},
	{"@ @a @@ann @jürgen @" + strings.Repeat("a", 31), ""},
	{"@a1 @a2 @a1 @a3 @a4", "a1 a2 a3"},
}

func TestMentions(t *testing.T) {
	for _, tc := range mentionCases {
		if got := Mentions(tc.source, 3); !slices.Equal(got, strings.Fields(tc.want)) {
			t.Errorf("Mentions(%q) = %q, want %q", tc.source, got, tc.want)
		}
	}
}

// Marking mentions keeps every character of a text, and a text has no mentions once it is fenced as code.
func FuzzMentions(f *testing.F) {
	for _, tc := range mentionCases {
		f.Add(tc.source)
	}
	f.Fuzz(func(t *testing.T, source string) {
		doc, in := parse(theParser(), source)
		before := textNodes(doc, in)
		for _, m := range markMentions(doc, in) {
			if got := textNodes(m, in); got != m.Typed {
				t.Errorf("the mention of %q has the text %q", m.Typed, got)
			}
		}
		if after := textNodes(doc, in); after != before {
			t.Errorf("the text changed from %q to %q", before, after)
		}
		if got := Mentions("~~~\n"+source, 1); len(got) > 0 && !strings.Contains(source, "~~~") {
			t.Errorf("code mentions %q", got)
		}
	})
}

// The shortcut for plain openings finds the same mentions as the parser.
func FuzzPlainOpening(f *testing.F) {
	for _, tc := range mentionCases {
		f.Add(tc.source)
	}

	starts := []string{"", "Hi ", "    ", "-     ", "1.     ", "> ", "a\n> ", "a `", "a [", "a http://b/,"}
	for _, before := range starts {
		for _, after := range []string{"", ": b", ":smile:", ".b", ". b", "'s", "` b", "](http://b)", " | b\n-|-\n"} {
			f.Add(before + "@ann" + after)
			f.Add(before + "@ann" + after + " @Bob" + after)
		}
	}

	f.Fuzz(func(t *testing.T, source string) {
		addressed, linked := MentionsAndHandles(source, 3)
		wantAddressed, wantLinked := parseMentions(source, 3)
		if !slices.Equal(addressed, wantAddressed) || !slices.Equal(linked, wantLinked) {
			t.Errorf("%q mentions %q and %q, want %q and %q", source, addressed, linked, wantAddressed, wantLinked)
		}
	})
}

func textNodes(root ast.Node, source []byte) string {
	var b strings.Builder
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if t, ok := n.(*ast.Text); ok && entering {
			b.Write(source[t.Segment.Start:t.Segment.Stop])
			if t.SoftLineBreak() || t.HardLineBreak() {
				b.WriteByte('\n')
			}
		}
		return ast.WalkContinue, nil
	})
	return b.String()
}
