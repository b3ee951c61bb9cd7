package gateway

import (
	"flag"
	"fmt"
	"os"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// routesFile records every field of every route. The model-based test in test/model crawls the routes that it lists.
const routesFile = "testdata/routes.txt"

var update = flag.Bool("update", false, "rewrite the golden file of the routes")

var (
	accessNames = [...]string{edge.Open: "open", edge.Anyone: "anyone", edge.User: "user", edge.Moderator: "moderator",
		edge.Operator: "operator"}
	whereNames = [...]string{edge.OnServer: "server", edge.InPath: "path", edge.InQuery: "query", edge.OfPost: "post",
		edge.OfTicket: "ticket", edge.OfKey: "key", edge.OfWebhook: "webhook", edge.OfBulkAction: "action",
		edge.Anywhere: "any"}
	classNames = [...]string{edge.Reads: "reads", edge.Writes: "writes", edge.Auth: "auth",
		edge.SignUps: "sign-ups", edge.Resets: "resets", edge.Uploads: "uploads", edge.Unlimited: "unlimited",
		edge.ImageReads: "images"}
)

func offline(t testing.TB) *Gateway {
	t.Helper()
	g, err := newOffline()
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func allRoutes(t testing.TB) []edge.Route { return offline(t).edge.Mounted }

func apiRoutes(t testing.TB) []edge.Route {
	return slices.DeleteFunc(allRoutes(t), func(r edge.Route) bool { return r.Page })
}

// funcNoise matches the parts of a function's name that depend on the compiler.
var funcNoise = regexp.MustCompile(`\(\*\w+\)\.(\w+\.\(\*\w+\)\.)?|-fm$|\.func\d+$`)

func fieldText(value any) string {
	switch v := value.(type) {
	case edge.Access:
		return accessNames[v]
	case edge.Where:
		return whereNames[v]
	case edge.Class:
		return classNames[v]
	case domain.Scopes:
		return strings.Join(v.Names(), ",")
	case edge.WidgetAccess:
		return [...]string{edge.WidgetMembers: "members", edge.WidgetGuests: "guests"}[v]
	}
	if v := reflect.ValueOf(value); v.Kind() == reflect.Func {
		return funcNoise.ReplaceAllString(path.Base(runtime.FuncForPC(v.Pointer()).Name()), "")
	}
	return fmt.Sprint(value)
}

// routeRow lists the fields of a route that are not zero.
func routeRow(r edge.Route) string {
	row, v := []string{r.Pattern, r.Method}, reflect.ValueOf(r)
	for i := 2; i < v.NumField(); i++ {
		switch field := v.Type().Field(i); {
		case !field.IsExported() || v.Field(i).IsZero():
		case field.Type.Kind() == reflect.Bool:
			row = append(row, field.Name)
		default:
			row = append(row, field.Name+"="+fieldText(v.Field(i).Interface()))
		}
	}
	return strings.Join(row, " ")
}

func TestRoutesAreWritten(t *testing.T) {
	usual := offline(t).edge.Config.RequestTimeout
	var rows []string
	for _, r := range allRoutes(t) {
		if r.Timeout == usual {
			r.Timeout = 0
		}
		rows = append(rows, routeRow(r))
	}
	compareRows(t, routesFile, rows)
}

// compareRows checks that a golden file has the rows, in any order. With -update, it rewrites the file first.
func compareRows(t *testing.T, file string, rows []string) {
	t.Helper()
	slices.Sort(rows)
	if *update {
		if err := os.WriteFile(file, []byte(strings.Join(rows, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	written := readRows(t, file)
	for _, row := range rows {
		if !slices.Contains(written, row) {
			t.Errorf("%s lacks: %s", file, row)
		}
	}
	for _, row := range written {
		if !slices.Contains(rows, row) {
			t.Errorf("%s has a row that no route matches: %s", file, row)
		}
	}
}

func readRows(t *testing.T, file string) []string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}
