package main

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// status is what this program reads of a Mastodon post.
type status struct {
	Content string // HTML
	Spoiler string `json:"spoiler_text"` // the content warning, as plain text
}

// plainText returns the text of posts, with their content warnings and with the full target of each link.
func plainText(posts []status) string {
	var b strings.Builder
	for _, s := range posts {
		if s.Spoiler != "" {
			b.WriteString(s.Spoiler + "\n")
		}
		if doc, err := html.Parse(strings.NewReader(s.Content)); err == nil {
			b.WriteString(textOf(doc) + "\n")
		}
	}
	return strings.TrimSpace(b.String())
}

// textOf joins inline elements without spaces, because Mastodon splits a long link into several spans.
func textOf(n *html.Node) string {
	if n.Type == html.TextNode {
		return n.Data
	}
	var b strings.Builder
	for child := range n.ChildNodes() {
		b.WriteString(textOf(child))
	}
	switch n.Data {
	case "p", "br", "li", "blockquote", "pre":
		b.WriteString("\n")
	case "a": // a remote server may label a link with any text
		href := attribute(n, "href")
		mention := slices.Contains(strings.Fields(attribute(n, "class")), "mention")
		if !mention && href != b.String() {
			b.WriteString(" " + href + " ")
		}
	}
	return b.String()
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}
