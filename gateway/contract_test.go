package gateway

import (
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/openapi"
)

func loadModel(t testing.TB) *openapi.Model {
	t.Helper()
	d, err := offline(t).web.Document()
	if err != nil {
		t.Fatal(err)
	}
	m, err := d.Model()
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// Every API route has an operation, and every operation has a route. TestAnalyzeIsDiscovered checks Perspective's API.
func TestDescriptionMatchesRoutes(t *testing.T) {
	described := make(map[string]*openapi.Operation)
	m := loadModel(t)
	for i := range m.Operations {
		op := &m.Operations[i]
		described[op.Method+" "+op.Path] = op
	}
	for _, r := range apiRoutes(t) {
		if r.ExternalAPI {
			continue
		}
		name := r.Method + " " + r.Pattern
		op := described[name]
		delete(described, name)
		if op == nil {
			t.Errorf("%s is not described: add an operation to a file in gateway/openapi", name)
			continue
		}
		matchRoute(t, name, &r, op)
	}
	for name := range described {
		t.Errorf("%s is described, but there is no such route", name)
	}
}

func matchRoute(t *testing.T, name string, r *edge.Route, op *openapi.Operation) {
	t.Helper()

	allowsStale := r.Method == "GET" && r.Access != edge.Open && !r.RecentAuth
	if allowsStale && !describesStale(op) {
		t.Errorf("%s: add {$ref: '#/components/parameters/AllowStale'} to the parameters of %s", name, op.ID)
	}
	if !allowsStale && describesStale(op) {
		t.Errorf("%s allows no stale reads: remove AllowStale from the parameters of %s", name, op.ID)
	}

	for part := range strings.SplitSeq(r.Pattern, "/") {
		if !strings.HasPrefix(part, "{") {
			continue
		}
		if !slices.ContainsFunc(op.Parameters, func(p openapi.Parameter) bool {
			return p.In == "path" && "{"+p.Name+"}" == part && p.Required
		}) {
			t.Errorf("%s: %s is not described", name, part)
		}
	}
}

// describesStale reports whether an operation has the header that asks for old answers, and the one that marks them.
func describesStale(op *openapi.Operation) bool {
	good, _ := op.Responses.Get("200")
	asked := slices.ContainsFunc(op.Parameters, func(p openapi.Parameter) bool { return p.In == "header" && p.Name == "Allow-Stale" })
	marked := false
	if op.Method == "GET" {
		_, marked = good.Headers.Get("Stale")
	}
	return asked && marked
}

// The limits in the description are the domain's.
func TestDescribedLimits(t *testing.T) {
	m := loadModel(t)
	for _, tc := range limitsOfTheDomain {
		s, ok := m.Schemas.Get(tc.schema)
		if !ok {
			t.Errorf("no schema %s", tc.schema)
			continue
		}
		p, ok := s.Properties.Get(tc.property)
		if !ok || p.MaxLength == nil || *p.MaxLength != tc.max {
			t.Errorf("%s.%s has not at most %d characters: %+v", tc.schema, tc.property, tc.max, p)
		}
	}
}

var limitsOfTheDomain = []struct {
	schema, property string
	max              int
}{
	{"NewPost", "title", domain.MaxTitle}, {"NewPost", "body", domain.MaxBody},
	{"PostEdit", "title", domain.MaxTitle}, {"PostEdit", "body", domain.MaxBody},
	{"NewComment", "text", domain.MaxComment}, {"CommentEdit", "text", domain.MaxComment},
	{"NewAccount", "name", domain.MaxUserName}, {"NewAccount", "password", domain.MaxPassword},
	{"NewTicket", "text", domain.MaxTicketText}, {"TicketDecision", "note", domain.MaxTicketText},
	{"Reason", "why", domain.MaxWhy},
}

func TestDescriptionIsServed(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t)
	c := s.anonymous()
	a := c.do("GET", "/openapi.json", "", "Accept-Encoding", "identity").want(200)
	if a.str("openapi") != "3.1.1" || a.Header.Get("Cache-Control") != "public, max-age=300" {
		t.Errorf("%v", a.Header)
	}
	packed := c.do("GET", "/openapi.json", "", "Accept-Encoding", "gzip").want(200)
	if packed.Header.Get("Content-Encoding") != "gzip" || len(packed.Body)*4 > len(a.Body) {
		t.Errorf("%d of %d bytes", len(packed.Body), len(a.Body))
	}
	if b := c.do("GET", "/openapi.json", "", "If-None-Match", a.Header.Get("ETag")).want(304); len(b.Body) != 0 {
		t.Errorf("%s", b.Body)
	}
}
