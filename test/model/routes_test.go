package model

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A route is a row of the gateway's route table.
type route struct {
	method, pattern, access, where string
	matcher                        *regexp.Regexp
}

func (r route) String() string { return r.method + " " + r.pattern }

type routeTable []route

var (
	parameter  = regexp.MustCompile(`\{[a-z]+\}`)
	routeField = regexp.MustCompile(`\b(Access|Where)=(\w+)`)
)

func readLines(t *testing.T, file string) []string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

// loadRoutes reads the golden file that TestRoutesAreWritten keeps equal to the route table.
func loadRoutes(t *testing.T) (all routeTable) {
	for _, row := range readLines(t, "../../gateway/testdata/routes.txt") {
		f, fields := strings.Fields(row), map[string]string{}
		for _, m := range routeField.FindAllStringSubmatch(row, -1) {
			fields[m[1]] = m[2]
		}
		r := route{method: f[1], pattern: f[0], access: fields["Access"], where: fields["Where"]}
		if r.method != "GET" {
			r.matcher = regexp.MustCompile("^" + parameter.ReplaceAllString(r.pattern, "[^/]+") + `(\?|$)`)
		}
		all = append(all, r)
	}
	return all
}

// match returns the name of the route that serves a write. Literal segments sort before parameters, so they win.
func (all routeTable) match(method, path string) string {
	for _, r := range all {
		if r.method == method && r.matcher.MatchString(path) {
			return r.String()
		}
	}
	return method + " " + path
}

const exemptFile = "testdata/exempt.txt"

func TestEveryWriteHasAnActionOrAReason(t *testing.T) {
	listed := map[string]int{}
	for _, a := range actions {
		for _, name := range a.routes {
			listed[name] = 1
		}
	}
	reason := ""
	for _, line := range readLines(t, exemptFile) {
		if name, isRoute := strings.CutPrefix(line, "\t"); !isRoute {
			reason = line
		} else if listed[name]++; reason == "" || listed[name] > 1 {
			t.Errorf("%s: %s has no reason, is listed twice, or has an action", exemptFile, name)
		}
	}
	for _, r := range slices.DeleteFunc(loadRoutes(t), func(r route) bool { return r.method == "GET" }) {
		if listed[r.String()] == 0 {
			t.Errorf("%v needs an action in actions_test.go, or a reason in %s", r, exemptFile)
		}
		delete(listed, r.String())
	}
	for name := range listed {
		t.Errorf("%s is listed, but is not a route", name)
	}
}
