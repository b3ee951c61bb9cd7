package browser

import (
	"net/url"
	"strings"

	"golang.org/x/net/html"
)

// Form returns a page's [Response.Text], and the values that the form with the given ID or action would send. Of
// several such forms, the first counts.
func (r Response) Form(formID string) (text string, form url.Values) {
	r.tb.Helper()
	root, err := html.Parse(strings.NewReader(r.Body))
	if err != nil {
		r.tb.Fatal(err)
	}
	var words []string
	form = url.Values{}
	for n := range root.Descendants() {
		if n.Type == html.TextNode && n.Parent.Data != "option" {
			words = append(words, strings.Fields(n.Data)...)
			continue
		}
		id, _ := attribute(n, "id")
		if action, ok := attribute(n, "action"); id == formID || (ok && action == formID && len(form) == 0) {
			readFields(n, form)
		}
	}
	return strings.Join(words, " "), form
}

func readFields(form *html.Node, values url.Values) {
	for n := range form.Descendants() {
		name, _ := attribute(n, "name")
		value, _ := attribute(n, "value")
		kind, _ := attribute(n, "type")
		_, checked := attribute(n, "checked")
		switch {
		case n.Type != html.ElementNode:
		case n.Data == "input" && (checked || (kind != "radio" && kind != "checkbox")):
			values.Add(name, value)
		case n.Data == "textarea" && n.FirstChild != nil:
			values.Add(name, n.FirstChild.Data)
		case n.Data == "select":
			for option := range n.Descendants() {
				value, isOption := attribute(option, "value")
				if _, selected := attribute(option, "selected"); isOption && (selected || !values.Has(name)) {
					values.Set(name, value)
				}
			}
		}
	}
}

func attribute(n *html.Node, name string) (string, bool) {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val, true
		}
	}
	return "", false
}
