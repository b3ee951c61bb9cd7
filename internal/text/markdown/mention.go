package markdown

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"

	"ticketing/domain"
)

// Mentions returns up to limit distinct handles that a text addresses, in lower case and in order of appearance. It
// ignores code, links and email addresses, and also block quotes, because quoting a comment does not address the people
// whom it mentions.
func Mentions(source string, limit int) (handles []string) {
	if !strings.Contains(source, "@") {
		return nil
	}
	doc, in := parse(theParser(), source)
	for _, m := range markMentions(doc, in) {
		handle := strings.ToLower(m.Handle)
		if len(handles) < limit && !quoted(m) && !slices.Contains(handles, handle) {
			handles = append(handles, handle)
		}
	}
	return handles
}

func quoted(n ast.Node) bool {
	for n != nil && n.Kind() != ast.KindBlockquote {
		n = n.Parent()
	}
	return n != nil
}

var kindMention = ast.NewNodeKind("Mention")

// mention is an inline node whose only child is the text "@handle".
type mention struct {
	ast.BaseInline
	Handle string // as it was typed, without the @
}

func (*mention) Kind() ast.NodeKind              { return kindMention }
func (m *mention) Dump(source []byte, level int) { ast.DumpHelper(m, source, level, nil, nil) }

// markMentions wraps every mention outside code and links in a [mention] node, and returns the nodes. It runs after
// parsing, so mentions cannot change how the rest of a text is read.
func markMentions(parent ast.Node, source []byte) (all []*mention) {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		switch n.Kind() {
		case ast.KindCodeSpan, ast.KindLink, ast.KindAutoLink, kindRefusedLink:
		case ast.KindText:
			all = append(all, splitText(joinText(n.(*ast.Text)), source)...)
		default:
			all = append(all, markMentions(n, source)...)
		}
	}
	return all
}

// joinText absorbs the text nodes that directly follow t. The parser splits text at underscores, even in handles.
func joinText(t *ast.Text) *ast.Text {
	for !t.SoftLineBreak() && !t.HardLineBreak() {
		next, ok := t.NextSibling().(*ast.Text)
		if !ok || next.Segment.Start != t.Segment.Stop || next.IsRaw() != t.IsRaw() {
			break
		}
		t.Segment.Stop = next.Segment.Stop
		t.SetSoftLineBreak(next.SoftLineBreak())
		t.SetHardLineBreak(next.HardLineBreak())
		t.Parent().RemoveChild(t.Parent(), next)
	}
	return t
}

// splitText moves everything up to the last mention in t into new nodes before t.
func splitText(t *ast.Text, source []byte) (all []*mention) {
	parent, offset := t.Parent(), t.Segment.Start
	value := string(source[offset:t.Segment.Stop])
	for start, end := nextMention(value, 0); end > 0; start, end = nextMention(value, end) {
		m := &mention{Handle: value[start+1 : end]}
		m.AppendChild(m, ast.NewTextSegment(text.NewSegment(offset+start, offset+end)))
		parent.InsertBefore(parent, t, ast.NewTextSegment(t.Segment.WithStop(offset+start)))
		parent.InsertBefore(parent, t, m)
		t.Segment = text.NewSegment(offset+end, t.Segment.Stop)
		all = append(all, m)
	}
	return all
}

// nextMention finds the first "@handle" in s at or after from. If there is none, end is 0.
func nextMention(s string, from int) (start, end int) {
	for {
		i := strings.IndexByte(s[from:], '@')
		if i < 0 {
			return 0, 0
		}
		start, end = from+i, from+i+1
		for end < len(s) && domain.IsHandleByte(s[end]) {
			end++
		}
		before, _ := utf8.DecodeLastRuneInString(s[:start])
		after, _ := utf8.DecodeRuneInString(s[end:])
		handle := strings.TrimRight(s[start+1:end], "_-")
		partOfAddress := joinsWord(before) || strings.ContainsRune(`@/\=+-_.`, before) || joinsWord(after) ||
			after == '@' || after == '.' && end+1 < len(s) && isASCIIWord(rune(s[end+1]))
		if !partOfAddress && domain.CheckHandle(handle) == nil {
			return start, start + 1 + len(handle)
		}
		from = end
	}
}

// joinsWord reports whether r makes one word with a handle next to it. Scripts without spaces between words do not.
func joinsWord(r rune) bool {
	return unicode.In(r, unicode.Latin, unicode.Digit, unicode.Mn)
}
