// Package routetable lists the server's routes, for tests that cover all of them. It reads gateway/testdata/routes.txt,
// which TestRoutesAreWritten keeps equal to the gateway's own table.
package routetable

import (
	"cmp"
	"os"
	"regexp"
	"slices"
	"strings"

	"ticketing/test/testutil/checkout"
)

// UpdateCommand rewrites the table after a route has changed.
const UpdateCommand = "go test ./gateway -run Written -update"

// Access is the least role that a route admits.
type Access int

// The levels of access, in ascending order.
const (
	Open Access = iota // credentials are ignored
	Anyone
	User
	Moderator
	Operator
)

var accessNames = []string{"open", "anyone", "user", "moderator", "operator"}

func (a Access) String() string { return accessNames[a] }

// A Route is one row of the table. gateway/edge/route.go documents its fields.
type Route struct {
	Method  string
	Pattern string
	Access  Access

	fields map[string]string
}

func (r Route) String() string { return r.Method + " " + r.Pattern }

// Has reports whether a field, such as "RecentAuth", is set.
func (r Route) Has(field string) bool {
	_, set := r.fields[field]
	return set
}

// Field returns the first word of a field, such as "Scope", or "" if it is not set.
func (r Route) Field(name string) string { return r.fields[name] }

var parameter = regexp.MustCompile(`\{[a-z]+\}`)

// Path returns the pattern with a space, and with one value for all other parameters.
func (r Route) Path(space, value string) string {
	return parameter.ReplaceAllLiteralString(strings.ReplaceAll(r.Pattern, "{space}", space), value)
}

// Load returns all routes, sorted by pattern. It panics if the file is missing.
func Load() []Route {
	table, err := os.ReadFile(checkout.Path("gateway/testdata/routes.txt"))
	if err != nil {
		panic(err)
	}

	var routes []Route
	for row := range strings.Lines(string(table)) {
		words := strings.Fields(row)
		fields := map[string]string{}
		for _, word := range words[2:] {
			name, value, _ := strings.Cut(word, "=")
			fields[name] = value
		}

		access := Access(slices.Index(accessNames, cmp.Or(fields["Access"], "open")))
		routes = append(routes, Route{Method: words[1], Pattern: words[0], Access: access, fields: fields})
	}
	return routes
}
