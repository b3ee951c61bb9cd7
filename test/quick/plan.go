package main

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

const (
	module = "ticketing"

	// smokePackage has only stories.
	smokePackage = module + "/test/server/smoke"

	storyPattern = "^TestStory"
)

// corePackages always run. Each costs a compilation and a link in every run, so keep the list short.
var corePackages = []string{
	"actors/moderation",
	"actors/query",
	"actors/tickets",
	"client",
	"config",
	"domain",
	"gateway/edge",
	"gateway/web",
	"plugins/abi",
	"plugins/host",
	"runtime/*",
}

// storyPackages contain the stories.
var storyPackages = []string{"test/model", "test/server/*"}

// A plan divides the packages that have tests by how make test treats them.
type plan struct {
	core               []string
	changed            []string
	stories            []string // only their stories run
	omitted            []string
	changedIntegration []string // changed, but omitted because they drive real processes
}

// newPlan takes all packages of the module, the changed files, and the packages that drive real processes.
func newPlan(hasTests map[string]bool, files, integration []string) plan {
	changed := map[string]bool{}
	for _, file := range files {
		changed[packageOf(file, hasTests)] = true
	}

	var p plan
	for _, pkg := range slices.Sorted(maps.Keys(hasTests)) {
		switch {
		case !hasTests[pkg] && !changed[pkg]: // a changed package without tests must still compile
		case matches(verifiedPackages, pkg):
		case slices.Contains(integration, pkg):
			if changed[pkg] {
				p.changedIntegration = append(p.changedIntegration, pkg)
			}
		case matches(corePackages, pkg):
			p.core = append(p.core, pkg)
		case changed[pkg] && pkg != smokePackage:
			p.changed = append(p.changed, pkg)
		case matches(storyPackages, pkg):
			p.stories = append(p.stories, pkg)
		default:
			p.omitted = append(p.omitted, pkg)
		}
	}
	return p
}

// packageOf returns the nearest package above a file, so that templates and test data count for their package. For
// these, it passes over packages without tests, which only embed them. Only Go files count for the root package. The
// result is empty if there is no such package.
func packageOf(file string, packages map[string]bool) string {
	if path.Dir(file) == "." && path.Ext(file) == ".go" {
		return module
	}
	for dir := path.Dir(file); dir != "."; dir = path.Dir(dir) {
		pkg := path.Join(module, dir)
		if tested, ok := packages[pkg]; tested || (ok && path.Ext(file) == ".go") {
			return pkg
		}
	}
	return ""
}

func matches(patterns []string, pkg string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		ok, _ := path.Match(path.Join(module, pattern), pkg) // the patterns are constants
		return ok
	})
}

// omissions says which tests the plan leaves out, and which commands run them.
func (p plan) omissions() string {
	text := fmt.Sprintf(`Left out, with the command that runs each:
  make verify             the checks of lists and generated files
  make test-rest          %d unchanged packages, and the server tests that are not stories
  make test-full          also the exhaustive tests, and those that need more than Go
  make test-integration   cluster faults, browsers, proxies and the race detector
`, len(p.omitted))
	if len(p.changedIntegration) > 0 {
		text += fmt.Sprintf("You changed %s, which only make test-integration runs.\n",
			strings.Join(p.changedIntegration, ", "))
	}
	return text
}
