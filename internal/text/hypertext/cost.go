package hypertext

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
)

const (
	// maxTags limits the < characters of a fragment.
	maxTags = 100_000
	// maxCopies limits the elements that the HTML parser may copy, weighted by their attributes.
	maxCopies = 200_000
)

var formattingElements = strings.Fields("a b big code em font i s small strike strong tt u")

// copiesTooMuch reports whether the tree of a fragment could be far larger than its source. The HTML standard has the
// parser reopen every formatting element that was not closed properly, after each block that follows.
func copiesTooMuch(source string) bool {
	type element struct {
		name   string
		weight int
	}
	var open []element
	weight, copies := 0, 0 // weight is the sum over open
	for z := html.NewTokenizer(strings.NewReader(source)); z.Next() != html.ErrorToken; {
		size := len(z.Raw())
		t := z.Token()
		top := len(open) - 1
		switch {
		case t.Type == html.EndTagToken && top >= 0 && open[top].name == t.Data:
			open, weight = open[:top], weight-open[top].weight
		case t.Type != html.StartTagToken && t.Type != html.SelfClosingTagToken, slices.Contains(voidElements, t.Data):
		case slices.Contains(formattingElements, t.Data):
			e := element{t.Data, 1 + len(t.Attr)/2 + size/128}
			open = append(open, e)
			weight += e.weight
		default:
			open = append(open, element{name: t.Data})
		}
		copies += weight
		if copies > maxCopies {
			return true
		}
	}
	return false
}
