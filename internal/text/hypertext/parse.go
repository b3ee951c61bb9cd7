package hypertext

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

var (
	blockElements = strings.Fields(`address article aside blockquote caption center dd details div dl dt figcaption
		figure footer h1 h2 h3 h4 h5 h6 header hr li main nav ol p pre section summary table tbody td tfoot th thead
		tr ul`)
	voidElements   = strings.Fields("br col embed img source track wbr")
	inlineElements = strings.Fields(`a abbr acronym audio b bdi bdo big body cite code colgroup del dfn em font html i
		iframe ins kbd mark object param picture q rp rt ruby s samp script small span strike strong style sub sup
		time tt u var video`)
)

// markup matches the start of a comment, a well-formed tag, or any other <. Only known boolean attributes may
// lack a value, so that "a<b and c>d" is not a tag.
var markup = regexp.MustCompile(`(?is)<(/?)([a-z][a-z0-9]*)((?:\s*[\w:.-]+\s*=\s*(?:"[^"]*"|'[^']*'|` +
	`[^\s"'<>]+)|\s+(?:\w*allowfullscreen|async|autoplay|controls|defer|download|hidden|loop|muted|nowrap|open|` +
	`playsinline|reversed|seamless|data-[\w-]+)\b)*)\s*/?>|<!--|<`)

// parse returns the tree of a fragment. Commenters type < in prose and code, so whatever is not clearly a tag is text.
func parse(source string) *html.Node {
	source = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(source)
	root := &html.Node{Type: html.ElementNode, Data: "div", DataAtom: atom.Div}
	nodes, ok := parseWithinLimits(source, root)
	if !ok {
		nodes = []*html.Node{{Type: html.TextNode, Data: source}}
	}
	for _, n := range nodes {
		root.AppendChild(n)
	}
	return root
}

// parseWithinLimits reports false if the tree would be too large or too deep.
func parseWithinLimits(source string, context *html.Node) ([]*html.Node, bool) {
	if strings.Count(source, "<") > maxTags {
		return nil, false
	}
	if source = escapeNonTags(source); copiesTooMuch(source) {
		return nil, false
	}
	nodes, err := html.ParseFragment(strings.NewReader(source), context)
	return nodes, err == nil
}

// escapeNonTags escapes each < that starts neither a comment nor a tag of a known element. A bare inline tag that is
// never closed, as in List<B>, is text as well.
func escapeNonTags(source string) string {
	if !strings.Contains(source, "<") {
		return source
	}
	matches := markup.FindAllStringSubmatchIndex(source, -1)
	group := func(m []int, i int) string { return strings.ToLower(source[max(m[2*i], 0):max(m[2*i+1], 0)]) }
	closed := map[string]bool{}
	for _, m := range matches {
		if group(m, 1) == "/" {
			closed[group(m, 2)] = true
		}
	}
	var b strings.Builder
	done := 0
	lastCommentEnd := strings.LastIndex(source, "-->")
	for _, m := range matches {
		name := group(m, 2)
		isTag := slices.Contains(blockElements, name) || slices.Contains(voidElements, name) ||
			(slices.Contains(inlineElements, name) && (closed[name] || (group(m, 3) != "" && !swallowsRest(name))))
		if !isTag && !(strings.HasPrefix(source[m[0]:], "<!--") && m[0] < lastCommentEnd) {
			b.WriteString(source[done:m[0]] + strings.ReplaceAll(source[m[0]:m[1]], "<", "&lt;"))
			done = m[1]
		}
	}
	return b.String() + source[done:]
}

// swallowsRest reports whether an element that is not closed hides the text after it.
func swallowsRest(name string) bool { return name == "script" || name == "style" || name == "iframe" }

func isBlock(n *html.Node) bool {
	return n.Type == html.ElementNode && slices.Contains(blockElements, n.Data)
}

var displayNone = regexp.MustCompile(`(?i)display\s*:\s*none`)

// hidden reports whether browsers do not show an element.
func hidden(n *html.Node) bool {
	return n.DataAtom == atom.Script || n.DataAtom == atom.Style || hasAttribute(n, "hidden") ||
		displayNone.MatchString(attribute(n, "style"))
}

// rawText returns the text below a node without any conversion.
func rawText(n *html.Node) string {
	var b strings.Builder
	var walk func(*html.Node)
	walk = func(parent *html.Node) {
		for n := range parent.ChildNodes() {
			switch {
			case n.Type == html.TextNode:
				b.WriteString(n.Data)
			case n.DataAtom == atom.Br:
				if next := n.NextSibling; next == nil || !strings.HasPrefix(next.Data, "\n") {
					b.WriteByte('\n')
				}
			case !hidden(n):
				walk(n)
				if isBlock(n) {
					b.WriteByte('\n')
				}
			}
		}
	}
	walk(n)
	return b.String()
}

func blank(n *html.Node) bool { return strings.TrimSpace(rawText(n)) == "" }

func hasAttribute(n *html.Node, name string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return strings.TrimSpace(a.Val)
		}
	}
	return ""
}
