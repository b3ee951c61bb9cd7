package translation

import (
	"regexp"
	"strconv"
	"strings"
	"text/template/parse"
)

// A piece is a token of template text: plain text, a template action, a tag, or an inline element.
type piece struct {
	text   string  // for an element, its opening tag
	inside []piece // an element's children
	end    string  // an element's closing tag; "" for other pieces
	breaks bool    // a tag that ends a sentence
}

// inline is the set of elements that can be part of a sentence.
var inline = map[string]bool{
	"a":      true,
	"abbr":   true,
	"b":      true,
	"bdi":    true,
	"code":   true,
	"em":     true,
	"i":      true,
	"kbd":    true,
	"q":      true,
	"small":  true,
	"span":   true,
	"strong": true,
	"time":   true,
}

var (
	tags   = regexp.MustCompile(`</?([a-zA-Z][a-zA-Z0-9]*)(?:"[^"]*"|'[^']*'|[^>"'])*>|<!(?:"[^"]*"|[^>"])*>`)
	marks  = regexp.MustCompile(`\{\d+\}|</?\d+>`)
	spaces = regexp.MustCompile(`\s+`)
)

// text translates the text and the attributes of an HTML fragment.
func (p *page) text(text string) string {
	var out strings.Builder
	var run []piece
	end := func() {
		out.WriteString(p.run(run))
		run = nil
	}
	for _, piece := range pairTags(p.pieces(text)) {
		if piece.breaks {
			end()
			out.WriteString(piece.text)
			continue
		}
		run = append(run, piece)
	}
	end()
	return out.String()
}

// pieces splits text at its tags and actions, and translates the attributes and action bodies.
func (p *page) pieces(text string) (all []piece) {
	p.translateActions(tags.ReplaceAllString(text, ""), inText)
	done := 0
	for _, m := range tags.FindAllStringIndex(text, -1) {
		all = append(all, splitActions(text[done:m[0]])...)
		all = append(all, piece{text: p.tag(text[m[0]:m[1]]), breaks: true})
		done = m[1]
	}
	return append(all, splitActions(text[done:])...)
}

// splitActions splits text without tags at its template actions.
func splitActions(text string) (all []piece) {
	for text != "" {
		next := strings.IndexFunc(text, isAction)
		if next == 0 {
			next = len(string(firstAction))
		} else if next < 0 {
			next = len(text)
		}
		all = append(all, piece{text: text[:next]})
		text = text[next:]
	}
	return all
}

// pairTags combines matching opening and closing inline tags into elements.
func pairTags(all []piece) (out []piece) {
	for _, next := range all {
		name, closes := tagName(next)
		if !closes || !inline[name] {
			out = append(out, next)
			continue
		}
		from := len(out) - 1
		for from >= 0 && !out[from].breaks {
			from--
		}
		if from < 0 {
			out = append(out, next)
			continue
		}
		if opened, closed := tagName(out[from]); closed || opened != name {
			out = append(out, next)
			continue
		}
		inside := append([]piece(nil), out[from+1:]...)
		out = append(out[:from], piece{text: out[from].text, inside: inside, end: next.text})
	}
	return out
}

// tagName returns a tag's name, and reports whether it is a closing tag.
func tagName(p piece) (name string, closes bool) {
	if m := tags.FindStringSubmatch(p.text); p.breaks && m != nil {
		return m[1], strings.HasPrefix(p.text, "</")
	}
	return "", false
}

// run translates the pieces between two sentence-ending tags. If there are words outside of elements, the pieces form
// one sentence. Otherwise, each element is translated separately.
func (p *page) run(all []piece) string {
	from := 0
	to := len(all)
	for from < to && p.isPadding(all[from]) {
		from++
	}
	for to > from && p.isPadding(all[to-1]) {
		to--
	}
	words := false
	for _, one := range all[from:to] {
		words = words || (one.end == "" && hasWords(one.text))
	}
	if words {
		return joinPieces(all[:from]) + p.sentenceOf(all[from:to]) + joinPieces(all[to:])
	}
	var out strings.Builder
	for _, one := range all {
		if one.end == "" {
			out.WriteString(one.text)
		} else {
			out.WriteString(one.text + p.run(one.inside) + one.end)
		}
	}
	return out.String()
}

// isPadding reports whether a piece at the start or end of a run is left out of the sentence. That applies to
// whitespace, comments, and if, with and range actions.
func (p *page) isPadding(one piece) bool {
	if one.end != "" {
		return false
	}
	if r := []rune(one.text); len(r) == 1 && isAction(r[0]) {
		switch p.actions[r[0]-firstAction].(type) {
		case *parse.IfNode, *parse.WithNode, *parse.RangeNode, *parse.CommentNode:
			return true
		}
		return false
	}
	return strings.TrimSpace(one.text) == ""
}

func joinPieces(all []piece) string {
	var out strings.Builder
	for _, one := range all {
		out.WriteString(one.text + joinPieces(one.inside) + one.end)
	}
	return out.String()
}

// sentenceOf translates one sentence. In its catalog key, an action or an element without words is a placeholder such
// as {1}, and an element with words is <1>…</1>.
func (p *page) sentenceOf(all []piece) string {
	before := ""
	after := ""
	if all[0].end == "" {
		s := all[0].text
		rest := strings.TrimLeft(s, " \n\t")
		before = s[:len(s)-len(rest)]
		all[0].text = rest
	}
	if all[len(all)-1].end == "" {
		s := all[len(all)-1].text
		rest := strings.TrimRight(s, " \n\t")
		after = s[len(rest):]
		all[len(all)-1].text = rest
	}
	kept := make(map[string]string)
	english := catalogKey(all, kept)
	said := marks.ReplaceAllStringFunc(p.say(english), func(mark string) string { return kept[mark] })
	return before + said + after
}

// catalogKey returns a sentence in the catalog's notation, and records in kept the source text of each marker.
func catalogKey(all []piece, kept map[string]string) string {
	var out strings.Builder
	for _, one := range all {
		text := one.text + joinPieces(one.inside) + one.end
		switch {
		case one.end != "" && hasWords(joinPieces(one.inside)):
			n := strconv.Itoa(countElements(kept) + 1)
			kept["<"+n+">"] = one.text
			kept["</"+n+">"] = one.end
			out.WriteString("<" + n + ">" + catalogKey(one.inside, kept) + "</" + n + ">")
		case one.end != "" || strings.ContainsFunc(text, isAction):
			mark := placeholder(len(kept) - 2*countElements(kept) + 1)
			kept[mark] = text
			out.WriteString(mark)
		default:
			out.WriteString(spaces.ReplaceAllString(text, " "))
		}
	}
	return out.String()
}

func countElements(kept map[string]string) (n int) {
	for mark := range kept {
		if strings.HasPrefix(mark, "</") {
			n++
		}
	}
	return n
}
