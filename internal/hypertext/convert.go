// Package hypertext turns the HTML in which other platforms keep comments into the plain text that people read there.
package hypertext

import (
	"bytes"
	"net/url"
	"regexp"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// Text returns what a piece of HTML says. Paragraphs are apart by an empty line, quotes begin with "> ", items of lists
// with "- ", and a link is followed by its address unless its text is one. Line breaks stay: many platforms keep them
// instead of tags.
func Text(source string) string {
	var w writer
	for z := html.NewTokenizer(strings.NewReader(source)); ; {
		switch z.Next() {
		case html.ErrorToken: // of a string only its end
			w.close(0)
			return tidy(string(w.text))
		case html.TextToken:
			if w.mute == 0 {
				w.add(z.Token().Data)
			}
		case html.StartTagToken, html.SelfClosingTagToken:
			w.start(z.Token())
		case html.EndTagToken:
			w.end(z.Token().DataAtom)
		}
	}
}

var emptyLines = regexp.MustCompile(`[ \t]*\n[ \t]*(\n[ \t]*)+`)

// tidy leaves one empty line where there are more, and none around the text.
func tidy(text string) string { return strings.TrimSpace(emptyLines.ReplaceAllString(text, "\n\n")) }

// mostOpen bounds how deep quotes are in each other.
const mostOpen = 16

type writer struct {
	text []byte
	open []element // links and quotes that have not ended
	mute atom.Atom // what nobody sees goes on until this ends
}

// element is where a link or a quote begins.
type element struct {
	tag  atom.Atom
	from int
	href string
}

func (w *writer) start(t html.Token) {
	switch t.DataAtom {
	case atom.Script, atom.Style:
		if t.Type == html.StartTagToken {
			w.mute = t.DataAtom
		}
	case atom.Br:
		w.add("\n")
	case atom.Li:
		w.line("\n")
		w.add("- ")
	case atom.A:
		w.end(atom.A) // there is none in another
		w.begin(element{tag: atom.A, href: target(attribute(t, "href"))})
	case atom.Blockquote:
		w.line("\n\n")
		w.begin(element{tag: atom.Blockquote})
	case atom.Img, atom.Iframe, atom.Embed, atom.Video:
		if at := attribute(t, "src"); address(at) {
			w.add(" " + at + " ")
		}
	default:
		if apart(t.DataAtom) {
			w.line("\n\n")
		}
	}
}

func (w *writer) add(s string) { w.text = append(w.text, s...) }

func (w *writer) begin(e element) {
	if len(w.open) < mostOpen {
		e.from = len(w.text)
		w.open = append(w.open, e)
	}
}

func (w *writer) end(tag atom.Atom) {
	switch {
	case tag == w.mute:
		w.mute = 0
	case tag == atom.A || tag == atom.Blockquote:
		for i := len(w.open) - 1; i >= 0; i-- {
			if w.open[i].tag == tag {
				w.close(i)
				return
			}
		}
	case apart(tag):
		w.line("\n\n")
	}
}

// close ends the elements from the given one on.
func (w *writer) close(from int) {
	for i := len(w.open) - 1; i >= from; i-- {
		e := w.open[i]
		inside := string(w.text[e.from:])
		w.text = w.text[:e.from]
		if e.tag == atom.A {
			w.add(link(inside, e.href))
		} else {
			w.add("> " + strings.ReplaceAll(tidy(inside), "\n", "\n> ") + "\n\n")
		}
	}
	w.open = w.open[:from]
}

// link is a link's text with its address. Platforms shorten long addresses, and leave "http://" out.
func link(text, href string) string {
	shown := strings.TrimRight(strings.TrimSuffix(strings.TrimSpace(text), "…"), ".")
	switch {
	case !address(href) || strings.Contains(text, href):
		return text
	case shown == "" || strings.HasPrefix(bare(href), bare(shown)):
		return href
	}
	return text + " " + href
}

// target returns where a link leads that goes by way of Disqus, as all do in what it exports: the address, and behind a
// colon its signature. Others stay as they are.
func target(href string) string {
	u, err := url.Parse(href)
	if err != nil || u.Hostname() != "disq.us" || u.Path != "/url" {
		return href
	}
	to := u.Query().Get("url")
	if end := strings.LastIndexByte(to, ':'); end > len("https") {
		to = to[:end]
	}
	if !address(to) {
		return href
	}
	return to
}

// bare is an address without what people leave out.
func bare(address string) string {
	_, rest, ok := strings.Cut(address, "://")
	if !ok {
		rest = address
	}
	return strings.TrimPrefix(strings.ToLower(rest), "www.")
}

func address(s string) bool {
	s = strings.ToLower(s)
	return strings.HasPrefix(s, "http://") || strings.HasPrefix(s, "https://") || strings.HasPrefix(s, "mailto:")
}

// line makes sure that the text so far, if there is any, ends with line breaks.
func (w *writer) line(breaks string) {
	if len(w.text) > 0 && !bytes.HasSuffix(w.text, []byte(breaks)) {
		w.add(breaks)
	}
}

// apart reports whether an element is a paragraph of its own.
func apart(tag atom.Atom) bool {
	switch tag {
	case atom.P, atom.Div, atom.Ul, atom.Ol, atom.Pre, atom.Table, atom.Tr, atom.Hr,
		atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6:
		return true
	}
	return false
}

func attribute(t html.Token, name string) string {
	for _, a := range t.Attr {
		if a.Key == name {
			return strings.TrimSpace(a.Val)
		}
	}
	return ""
}
