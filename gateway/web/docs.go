package web

import (
	"maps"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/openapi"
)

// Slugs of the reference pages that do not list operations.
const (
	schemasSlug = "schemas" // all named schemas
	errorsSlug  = "errors"  // all error codes

	startSlug    = "start"    // first steps
	versionsSlug = "versions" // compatibility guarantees
)

// docsPage is the data of the API reference's template.
type docsPage struct {
	*openapi.Reference
	Here    string           // the page's slug; "" for the overview
	Subject *openapi.Subject // nil on pages without operations
	Codes   []errorCode      // on the page of errors
	Address string           // this server's origin, as the browser sees it
	Query   string           // the search query
	Found   []docsResult
}

// docsResult is an operation, a schema or an error code that matches a search.
type docsResult struct{ Path, Name, Summary string }

// searchDocs returns the entries of the reference that contain every word of text.
func searchDocs(r *openapi.Reference, text string) (all []docsResult) {
	words := strings.Fields(strings.ToLower(text))
	add := func(path, name, summary, more string) {
		where := strings.ToLower(name + " " + summary + " " + more)
		if !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(where, w) }) {
			all = append(all, docsResult{path, name, summary})
		}
	}
	for _, s := range r.Subjects {
		for _, op := range s.Operations {
			add("/docs/"+s.Slug+"#"+op.ID, op.Method+" "+op.Path, op.Summary, op.ID+" "+string(op.Description))
		}
	}
	for _, s := range r.Schemas {
		add("/docs/schemas#"+s.Name, s.Name, "", string(s.Description))
	}
	for _, c := range errorCodes() {
		add("/docs/errors#"+string(c.Code), string(c.Code), c.Meaning, "error")
	}
	return all
}

// errorCode is an error code in the reference. Field error codes have no status.
type errorCode struct {
	Code    domain.Code
	Status  int
	Meaning string
}

// errorCodes returns the service, protocol and field error codes, in that order.
func errorCodes() (all []errorCode) {
	var fields []errorCode
	for _, c := range domain.Codes() {
		if c.Kind == domain.OK {
			fields = append(fields, errorCode{Code: c.Code, Meaning: c.Meaning})
		} else {
			all = append(all, errorCode{c.Code, edge.StatusFor(c.Kind), c.Meaning})
		}
	}
	for _, status := range slices.Sorted(maps.Keys(edge.ProtocolCodes)) {
		all = append(all, errorCode{edge.ProtocolCodes[status], status, edge.Details[status]})
	}
	return append(all, fields...)
}

// DocsHome shows the overview of the API reference.
func (g *Web) DocsHome(c *edge.Call) error { return g.docs(c, "") }

// DocsSubject shows the operations of a subject, or the schemas.
func (g *Web) DocsSubject(c *edge.Call) error {
	slug, _ := c.UserValue("subject").(string)
	return g.docs(c, strings.Clone(slug))
}

func (g *Web) docs(c *edge.Call, slug string) error {
	d, err := g.description()
	if err != nil {
		return err
	}
	p := docsPage{Reference: d.reference, Here: slug, Address: g.Origin(c)}
	title := "API"
	switch slug {
	case "":
		if p.Query, err = c.Query("q"); err != nil {
			return err
		}
		if p.Query = strings.TrimSpace(p.Query); p.Query != "" && len(p.Query) <= domain.MaxSearch {
			p.Found = searchDocs(d.reference, p.Query)
		}
	case startSlug:
		title = "API: Quickstart"
	case versionsSlug:
		title = "API: Versioning"
	case schemasSlug:
		title = "API: Schemas"
	case errorsSlug:
		title = "API: Errors"
		p.Codes = errorCodes()
	default:
		for i := range d.reference.Subjects {
			if d.reference.Subjects[i].Slug == slug {
				p.Subject = &d.reference.Subjects[i]
			}
		}
		if p.Subject == nil {
			return edge.NotFound()
		}
		title = "API: " + p.Subject.Name
	}
	return g.Render(c, 200, "docs.html", View{Title: title, Tab: "docs", Wide: true, Data: p})
}
