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
func Mentions(source string, limit int) []string {
	addressed, _ := MentionsAndHandles(source, limit)
	return addressed
}

// Handles is [Mentions], including the handles in block quotes. These are all the handles that become links.
func Handles(source string, limit int) []string {
	_, linked := MentionsAndHandles(source, limit)
	return linked
}

// atSigns start a mention. Japanese and Chinese keyboards produce the full-width one.
const atSigns = "@＠"

// MentionsAndHandles returns the results of [Mentions] and [Handles], and parses the text at most once.
func MentionsAndHandles(source string, limit int) (addressed, linked []string) {
	if !hasAtSign(source) {
		return nil, nil
	}

	opening, plain := plainOpening(source)
	if !plain {
		return parseMentions(source, limit)
	}

	for start, end := nextMention(opening, 0); end > 0; start, end = nextMention(opening, end) {
		addressed = appendHandle(addressed, opening[start:end], limit)
	}
	return addressed, slices.Clone(addressed)
}

// plainOpening returns a text up to the end of the word with its last at sign, and reports whether that part is the
// start of a paragraph without markup, as in most replies. Markup that begins later cannot enclose it, so its mentions
// can be found without parsing.
func plainOpening(source string) (opening string, plain bool) {
	opening = source
	last := strings.LastIndexFunc(source, isAtSign)
	if n := strings.IndexAny(source[last:], " \n"); n >= 0 {
		opening = source[:last+n]
	}

	first, _ := utf8.DecodeRuneInString(opening)
	if first != '@' && !unicode.IsLetter(first) { // a space, digit or hyphen can start a code block or a list
		return opening, false
	}
	return opening, !strings.ContainsFunc(strings.TrimSuffix(opening, ":"), mayBeMarkup)
}

// mayBeMarkup reports false for the common characters that have no meaning to the parser within a line.
func mayBeMarkup(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(" @,.'?!()-", r)
}

// parseMentions is [MentionsAndHandles] for any text.
func parseMentions(source string, limit int) (addressed, linked []string) {
	doc, in := parse(theParser(), source)
	for _, m := range markMentions(doc, in) {
		linked = appendHandle(linked, m.Typed, limit)
		if !quoted(m) {
			addressed = appendHandle(addressed, m.Typed, limit)
		}
	}
	return addressed, linked
}

// appendHandle appends the handle of a mention in lower case, unless the list has it already or has reached the limit.
func appendHandle(handles []string, typed string, limit int) []string {
	handle := strings.ToLower(handleOf(typed))
	if len(handles) >= limit || slices.Contains(handles, handle) {
		return handles
	}
	return append(handles, handle)
}

func hasAtSign(s string) bool { return strings.Contains(s, "@") || strings.Contains(s, "＠") }

// handleOf returns the handle of a mention in ASCII, without the at sign.
func handleOf(typed string) string { return strings.Map(narrow, typed)[1:] }

// narrow maps a full-width form to its ASCII character.
func narrow(r rune) rune {
	if '！' <= r && r <= '～' {
		return r - '！' + '!'
	}
	return r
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
	Typed string // with the at sign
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
	parent := t.Parent()
	offset := t.Segment.Start
	value := string(source[offset:t.Segment.Stop])
	for start, end := nextMention(value, 0); end > 0; start, end = nextMention(value, end) {
		m := &mention{Typed: value[start:end]}
		m.AppendChild(m, ast.NewTextSegment(text.NewSegment(offset+start, offset+end)))
		parent.InsertBefore(parent, t, ast.NewTextSegment(t.Segment.WithStop(offset+start)))
		parent.InsertBefore(parent, t, m)
		t.Segment = text.NewSegment(offset+end, t.Segment.Stop)
		all = append(all, m)
	}
	return all
}

// nextMention finds the first "@handle" in s after from, which is 0 or the end of the previous mention. If there is
// none, end is 0.
func nextMention(s string, from int) (start, end int) {
	for end = from; ; {
		i := strings.IndexFunc(s[end:], isAtSign)
		if i < 0 {
			return 0, 0
		}
		start = end + i
		_, sign := utf8.DecodeRuneInString(s[start:])
		end = len(s) - len(strings.TrimLeftFunc(s[start+sign:], isHandleRune))
		typed := strings.TrimRight(s[start:end], "_-＿－")
		before, _ := utf8.DecodeLastRuneInString(s[:start])
		listed := from > 0 && start == from+1 && strings.ContainsRune("/+-", before) // as in @ann/@ben
		inWord := joinsWord(before) || (strings.ContainsRune(atSigns+`/\=+-_.`, before) && !listed)
		if !inWord && !continuesAddress(s[start:end], s[end:]) && domain.CheckHandle(handleOf(typed)) == nil {
			return start, start + len(typed)
		}
	}
}

func isAtSign(r rune) bool { return r == '@' || r == '＠' }

func isHandleRune(r rune) bool {
	r = narrow(r)
	return r < utf8.RuneSelf && domain.IsHandleByte(byte(r))
}

// continuesAddress reports whether the text after an "@name" makes it part of a longer word, host or address.
func continuesAddress(name, rest string) bool {
	after, _ := utf8.DecodeRuneInString(rest)
	return joinsWord(after) || (narrow(after) == '@' && !strings.HasSuffix(name, "-")) ||
		(after == '.' && len(rest) > 1 && isASCIIWord(rune(rest[1])))
}

// joinsWord reports whether r makes one word with a handle next to it. Scripts without spaces between words do not.
func joinsWord(r rune) bool {
	return unicode.In(r, unicode.Latin, unicode.Digit, unicode.Mn)
}
