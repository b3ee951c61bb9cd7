package gateway

import (
	"fmt"
	"testing"

	"ticketing/gateway/edge"
)

// accessFile records who may call each route. TestAccessIsKept in test/server/integrations checks it on a server.
const accessFile = "testdata/access.txt"

// Columns of accessFile.
const (
	colKind = iota // page or api
	colMethod
	colPattern
	colAccess
	colPassword // "password": a browser session must have authenticated recently
	colLimits   // the rate limit class
	colWhere    // the space in which the caller's roles count for it, beside those on the server
	colScope    // the scope that an API key needs; "closed": keys are refused
	columns
)

// accessRow formats a route for accessFile.
func accessRow(r *edge.Route) string {
	row := [columns]string{"api", r.Method, r.Pattern, accessNames[r.Access], "-", classNames[r.Class],
		whereNames[r.Where], "closed"}
	if r.Page {
		row[colKind] = "page"
	}
	if r.RecentAuth {
		row[colPassword] = "password"
	}
	if names := r.Scope.Names(); len(names) > 0 {
		row[colScope] = names[0]
	} else if r.Access == edge.Open {
		row[colScope] = "-" // credentials are ignored
	}
	if row[colLimits] == "" { // the method decides
		row[colLimits] = classNames[edge.Reads]
		if r.Method != "GET" {
			row[colLimits] = classNames[edge.Writes]
		}
	}
	widget := [...]string{edge.WidgetMembers: "  widget", edge.WidgetGuests: "  widget+guests"}[r.Widget]
	for _, name := range r.LesserScope.Names() {
		widget += "  partly:" + name
	}
	return fmt.Sprintf("%-4s  %-6s  %-44s  %-9s  %-8s  %-9s  %-7s  %s",
		row[0], row[1], row[2], row[3], row[4], row[5], row[6], row[7]) + widget
}

// A change of a route's authorization must also change the golden file, where a reviewer sees it.
func TestAccessIsWritten(t *testing.T) {
	var rows []string
	for _, r := range allRoutes(t) {
		rows = append(rows, accessRow(&r))
	}
	compareRows(t, accessFile, rows)
}
