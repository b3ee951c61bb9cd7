package markdown

import (
	"bytes"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// emphasis parses emphasis like CommonMark, except that it leaves the asterisks of ordinary prose alone.
type emphasis struct{}

// Trigger implements [parser.InlineParser].
func (emphasis) Trigger() []byte { return []byte{'*', '_'} }

// IsDelimiter implements [parser.DelimiterProcessor].
func (emphasis) IsDelimiter(b byte) bool { return b == '*' || b == '_' }

// CanOpenCloser implements [parser.DelimiterProcessor].
func (emphasis) CanOpenCloser(opener, closer *parser.Delimiter) bool {
	return opener.Char == closer.Char
}

// OnMatch implements [parser.DelimiterProcessor].
func (emphasis) OnMatch(level int) ast.Node { return ast.NewEmphasis(level) }

// Parse implements [parser.InlineParser].
func (e emphasis) Parse(_ ast.Node, r text.Reader, pc parser.Context) ast.Node {
	if spent(pc, emphasisKey) >= maxEmphasis {
		return nil
	}
	before := r.PrecendingCharacter()
	line, at := r.PeekLine()
	d := parser.ScanDelimiter(line, before, 1, e)
	if d == nil {
		return nil
	}
	if d.Char == '*' {
		adjustForProse(d, before, line[d.Length:])
	}
	d.Segment = at.WithStop(at.Start + d.Length)
	r.Advance(d.Length)
	pc.PushDelimiter(d)
	return d
}

// adjustForProse decides whether a run of asterisks can open or close emphasis. rest is the line after the run.
func adjustForProse(d *parser.Delimiter, before rune, rest []byte) {
	after := ' '
	if len(rest) > 0 {
		after, _ = utf8.DecodeRune(rest)
	}
	followsOperand := isWordRune(before) || before == ')' || before == ']'
	switch {
	case isUnspaced(before) || isUnspaced(after): // **注意：**正文
		d.CanOpen = !unicode.IsSpace(after) && (d.CanOpen || (isUnspaced(before) && !endsPhrase(after)) || isOpening(after))
		d.CanClose = !unicode.IsSpace(before) && (d.CanClose || !isOpening(before))
	case d.Length == 1: // Leser*innen, 2*3*4, (a+b)*(c+d)
		d.CanOpen = d.CanOpen && !followsOperand
		d.CanClose = d.CanClose && !isWordRune(after) && !(followsOperand && after == '(')
	case followsOperand: // un**believ**able is emphasis; x**2 and "f**k this s**t" are not
		next := bytes.IndexAny(rest, "* \t\n")
		d.CanOpen = d.CanOpen && !unicode.IsDigit(after) && next >= 0 && rest[next] == '*'
	}
}

// isUnspaced reports whether r belongs to a script that puts no space between a phrase and the next word or particle.
func isUnspaced(r rune) bool {
	const cjkPunctuation, fullwidth = 0x3000, 0xFF00 // Unicode blocks
	return r >= utf8.RuneSelf && (r&^0x3F == cjkPunctuation || r&^0xFF == fullwidth || unicode.In(r, unicode.Han,
		unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar))
}

func isOpening(r rune) bool { return unicode.In(r, unicode.Ps, unicode.Pi) }

func endsPhrase(r rune) bool {
	return unicode.In(r, unicode.Terminal_Punctuation, unicode.Pe, unicode.Pf)
}

// openEmphasis returns the kinds of emphasis that are open at the parser's position.
func openEmphasis(pc parser.Context) enclosure {
	var stars, underscores int
	for d := pc.FirstDelimiter(); d != nil; d = d.NextDelimiter {
		if d.Char == '~' {
			continue
		}
		open := &stars
		if d.Char == '_' {
			open = &underscores
		}
		switch {
		case d.CanClose && *open > 0:
			*open = max(0, *open-d.Length)
		case d.CanOpen:
			*open += d.Length
		}
	}
	return enclosure{stars > 0, underscores > 0}
}
