package markdown

import (
	"regexp"
	"unicode/utf8"

	"github.com/yuin/goldmark-emoji/definition"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// emoji replaces GitHub's shortcodes, such as :tada:, by their characters, for readers and rules alike. Colons that
// touch a word or an opening bracket are left alone, as in "10:100:5", "std::x::y" and "a[:-1:]".
type emoji struct{}

var shortcode = regexp.MustCompile(`^:([a-z0-9_+-]{1,48}):`)

// Trigger implements [parser.InlineParser].
func (emoji) Trigger() []byte { return []byte{':'} }

// Parse implements [parser.InlineParser].
func (emoji) Parse(parent ast.Node, r text.Reader, _ parser.Context) ast.Node {
	_, followsEmoji := parent.LastChild().(*ast.String)
	if before := r.PrecendingCharacter(); joinsWord(before) || before == '[' || (before == ':' && !followsEmoji) {
		return nil
	}
	line, _ := r.PeekLine()
	code := shortcode.FindSubmatch(line)
	if code == nil {
		return nil
	}
	e, ok := definition.Github().Get(string(code[1]))
	if after, _ := utf8.DecodeRune(line[len(code[0]):]); !ok || !e.IsUnicode() || joinsWord(after) {
		return nil
	}
	r.Advance(len(code[0]))
	return verbatim([]byte(string(e.Unicode)))
}
