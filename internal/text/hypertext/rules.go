package hypertext

import (
	"errors"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// ErrTooComplex means that a fragment is nested too deeply, or that its tree would be far larger than its source.
var ErrTooComplex = errors.New("the HTML is too complex")

var (
	// separators are the elements other than blocks that break a line.
	separators = strings.Fields("br dialog dir fieldset form hgroup legend listing menu option plaintext search xmp")
	// unrendered are the elements whose content browsers usually do not show.
	unrendered = strings.Fields(`audio canvas datalist iframe noembed noframes noscript object rp rt script style
		template title video`)
	textAttributes = strings.Fields("aria-label data-mx-spoiler label placeholder srcdoc start title value")
	urlAttributes  = strings.Fields("action background cite data formaction href poster src srcset")

	invisibleStyle = regexp.MustCompile(`(?i)display\s*:\s*none|visibility\s*:\s*hidden|` +
		`(font-size|opacity)\s*:\s*0+[a-z%]*\s*(;|!|$)`)
	webURL    = regexp.MustCompile(`(?i)^(?:(https?:)[/\\]*|[/\\]{2,})([^/\\?#]*)(.*)`)
	urlScheme = regexp.MustCompile(`(?i)^[a-z][a-z0-9+.-]*:`)
	// latexMarkup matches the LaTeX that can split a word without separating its letters.
	latexMarkup = regexp.MustCompile(`\\(?:text|math)[a-z]*\{([^{}]*)\}|\{\}`)
)

// ForRules returns the plain text that rules evaluate for an HTML fragment. It starts with the text as a browser shows
// it, so markup inside a word does not split the word. These follow, each on a line of its own:
//
//   - every line that has hidden text, with that text, because a sanitizer may remove only the markup that hides it
//   - the text in attributes, such as alt and title, and those that Matrix clients show
//   - the targets of links and images, unless they are relative or already in the text
//
// Unlike [Convert], it follows the HTML standard in what counts as a tag, and never drops text.
func ForRules(source string) (string, error) {
	text, _, err := ForRulesAndBody(source)
	return text, err
}

// ForRulesAndBody is [ForRules], and also returns the start of the text that a browser shows.
func ForRulesAndBody(source string) (text, body string, err error) {
	if strings.Count(source, "<") > maxTags || copiesTooMuch(source) {
		return "", "", ErrTooComplex
	}
	root := &html.Node{Type: html.ElementNode, Data: "div", DataAtom: atom.Div}
	nodes, err := html.ParseFragmentWithOptions(strings.NewReader(source), root, html.ParseOptionEnableScripting(false))
	if err != nil {
		return "", "", ErrTooComplex
	}
	for _, n := range nodes {
		root.AppendChild(n)
	}
	var r reader
	r.children(root)
	r.endLine()
	r.notes = append(r.notes, html.UnescapeString(unfinishedTag(source)))
	text, body = r.text()
	return text, body, nil
}

// A reader collects the text of a tree.
type reader struct {
	shown, whole []byte // the current line, without and with hidden text
	hiding       int    // the number of open elements that hide their content

	lines, notes, targets []string
}

func (r *reader) children(parent *html.Node) {
	for n := range parent.ChildNodes() {
		switch n.Type {
		case html.TextNode:
			r.write(n.Data)
		case html.ElementNode:
			r.element(n)
		}
	}
}

func (r *reader) write(s string) {
	r.whole = append(r.whole, s...)
	if r.hiding == 0 {
		r.shown = append(r.shown, s...)
	}
}

func (r *reader) element(n *html.Node) {
	if slices.Contains(unrendered, n.Data) || hasAttribute(n, "hidden") ||
		invisibleStyle.MatchString(attribute(n, "style")) {
		r.hiding++
		defer func() { r.hiding-- }()
	}
	if isBlock(n) || slices.Contains(separators, n.Data) {
		r.endLine()
		defer r.endLine()
	}
	r.attributes(n)
	start := len(r.shown)
	lines := len(r.lines)
	r.children(n)
	if n.DataAtom == atom.Bdo && strings.EqualFold(attribute(n, "dir"), "rtl") && len(r.lines) == lines {
		reversed := []rune(string(r.shown[start:]))
		slices.Reverse(reversed)
		r.shown = append(r.shown[:start], string(reversed)...)
	}
}

func (r *reader) attributes(n *html.Node) {
	for _, a := range n.Attr {
		last, _ := utf8.DecodeLastRune(r.whole)
		switch {
		case a.Key == "alt" && unicode.IsLetter(last): // in place of a broken image, it continues the word
			r.whole = append(r.whole, a.Val...)
			fallthrough
		case a.Key == "alt" || slices.Contains(textAttributes, a.Key):
			r.notes = append(r.notes, a.Val)
		case a.Key == "data-mx-maths":
			r.notes = append(r.notes, a.Val, latexMarkup.ReplaceAllString(a.Val, "$1"))
		case a.Key == "class" && n.DataAtom == atom.Code: // a code block can be labeled with its language
			for class := range strings.FieldsSeq(a.Val) {
				if language, ok := strings.CutPrefix(class, "language-"); ok {
					r.notes = append(r.notes, language)
				}
			}
		case slices.Contains(urlAttributes, a.Key):
			r.targets = append(r.targets, linkTarget(a.Val))
		}
	}
}

// endLine starts a new line. A hidden block does not separate the words around it.
func (r *reader) endLine() {
	if r.hiding > 0 {
		r.write(" ")
		return
	}
	shown := collapseSpace(string(r.shown))
	whole := collapseSpace(string(r.whole))
	r.lines = append(r.lines, shown)
	if whole != shown {
		r.notes = append(r.notes, whole)
	}
	r.shown, r.whole = r.shown[:0], r.whole[:0]
}

// text joins what was collected. It leaves out repetitions, which rules would count as further links or words.
// text returns the shown lines with and without the notes and targets that follow them.
func (r *reader) text() (text, body string) {
	lines := slices.DeleteFunc(r.lines, func(line string) bool { return line == "" })
	body = strings.Join(lines, "\n")

	seen := map[string]bool{"": true}
	for _, line := range lines {
		for word := range strings.FieldsSeq(line) {
			seen[word] = true
		}
	}
	for _, line := range slices.Concat(r.notes, r.targets) {
		if line = collapseSpace(line); !seen[line] {
			lines = append(lines, line)
			seen[line] = true
		}
	}
	return strings.Join(lines, "\n"), body
}

// collapseSpace reduces each run of HTML white space to a space, or to a line break if it has one: many platforms
// store line breaks instead of tags.
func collapseSpace(s string) string {
	var lines []string
	for line := range strings.Lines(s) {
		if words := strings.FieldsFunc(line, isHTMLSpace); len(words) > 0 {
			lines = append(lines, strings.Join(words, " "))
		}
	}
	return strings.Join(lines, "\n")
}

func isHTMLSpace(c rune) bool { return strings.ContainsRune(" \t\n\f\r", c) }

// linkTarget returns a URL as a browser resolves it, or "" if it is relative or holds data.
func linkTarget(raw string) string {
	raw = strings.TrimFunc(raw, func(c rune) bool { return c <= ' ' })
	raw = strings.NewReplacer("\t", "", "\n", "", "\r", "").Replace(raw)
	if m := webURL.FindStringSubmatch(raw); m != nil {
		scheme := strings.ToLower(m[1])
		host := m[2]
		if scheme == "" {
			scheme = "https:"
		}
		if decoded, err := url.PathUnescape(host); err == nil && utf8.ValidString(decoded) {
			host = decoded
		}
		return scheme + "//" + host + strings.ReplaceAll(m[3], `\`, "/")
	}
	if scheme := urlScheme.FindString(raw); scheme == "" || strings.EqualFold(scheme, "data:") {
		return ""
	}
	return raw
}

// unfinishedTag returns the end of a fragment that stops inside a tag, as "a<b is true" does. The parser drops it, but
// a page that escapes the < shows it.
func unfinishedTag(source string) string {
	z := html.NewTokenizer(strings.NewReader(source))
	read := 0
	for z.Next() != html.ErrorToken {
		read += len(z.Raw())
	}
	return source[read:]
}
