package hypertext

import (
	"cmp"
	"strconv"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// list converts the items of a list. Markdown renumbers items, so other numbering is written as text.
func (c *converter) list(f *flow, n *html.Node) {
	labels, consecutive := numbering(n)
	end := "."
	if f.lastEnd == "." && c.markdown { // adjacent lists with one delimiter would merge
		end = ")"
	}
	var items []string
	for child := range n.ChildNodes() {
		var item flow
		if child.DataAtom != atom.Li {
			c.node(&item, child)
		} else if !hidden(child) {
			c.children(&item, child)
		}
		c.endParagraph(&item)
		text := strings.Join(item.blocks, "\n\n")
		marker := labels[child] + end + " "
		switch {
		case text == "":
			continue
		case child.DataAtom != atom.Li:
			text = "\n" + text + "\n"
		case n.DataAtom == atom.Ul:
			text = prefixLines(text, "- ", "  ")
		case consecutive || !c.markdown:
			text = prefixLines(text, marker, strings.Repeat(" ", len(marker)))
		case strings.Contains(text, "\n"):
			text = labels[child] + `\.` + "\n\n" + text + "\n"
		default:
			text = labels[child] + `\. ` + text
		}
		items = append(items, text)
	}
	if text := strings.Trim(strings.Join(items, "\n"), "\n"); text != "" {
		f.add(text)
		if n.DataAtom == atom.Ol {
			f.lastEnd = end
		}
	}
}

// numbering returns the label of each item of a list, and whether Markdown would number them in the same way.
func numbering(list *html.Node) (labels map[*html.Node]string, consecutive bool) {
	var items []*html.Node
	for child := range list.ChildNodes() {
		if child.DataAtom == atom.Li && !hidden(child) {
			items = append(items, child)
		}
	}
	next := 1
	step := 1
	if hasAttribute(list, "reversed") {
		next = len(items)
		step = -1
	}
	labels = map[*html.Node]string{}
	consecutive = step == 1
	for i, item := range items {
		given := attribute(item, "value")
		if i == 0 {
			given = cmp.Or(given, attribute(list, "start"))
		}
		if n, err := strconv.ParseInt(given, 10, 28); err == nil {
			consecutive = consecutive && (i == 0 || int(n) == next)
			next = int(n)
		}
		labels[item] = itemLabel(next, attribute(list, "type"))
		consecutive = consecutive && next >= 0 && labels[item] == strconv.Itoa(next) && !blank(item)
		next += step
	}
	return labels, consecutive
}

func itemLabel(n int, style string) string {
	units := []string{"", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"}
	label := strconv.Itoa(n)
	switch {
	case strings.EqualFold(style, "a") && n >= 1 && n <= 26:
		label = string(rune('a' + n - 1))
	case strings.EqualFold(style, "i") && n >= 1 && n < 40:
		label = strings.Repeat("x", n/10) + units[n%10]
	}
	if style == "A" || style == "I" {
		return strings.ToUpper(label)
	}
	return label
}
