package main

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestPlanAddsChangedPackages(t *testing.T) {
	hasTests := map[string]bool{
		"ticketing":                   false,
		"ticketing/api":               false,
		"ticketing/gateway":           true,
		"ticketing/gateway/tags":      false,
		"ticketing/node":              true,
		"ticketing/runtime/shard":     true,
		"ticketing/test/cluster":      true,
		"ticketing/test/contract":     true,
		"ticketing/test/server/forum": true,
		"ticketing/test/server/smoke": true,
		"ticketing/test/server/rules": true,
	}
	files := []string{"README.md", "deleted/package.go", "gateway/tags/tags.go", "node/testdata/a/b.json",
		"runtime/shard/tx.go", "test/cluster/load.go", "test/server/smoke/doc.go", "test/server/rules/trial_test.go"}

	got := newPlan(hasTests, files, []string{"ticketing/test/cluster", "ticketing/test/contract"})
	want := plan{
		core:               []string{"ticketing/runtime/shard"},
		changed:            []string{"ticketing/gateway/tags", "ticketing/node", "ticketing/test/server/rules"},
		stories:            []string{"ticketing/test/server/forum", "ticketing/test/server/smoke"},
		omitted:            []string{"ticketing/gateway"},
		changedIntegration: []string{"ticketing/test/cluster"},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v\nwant %+v", got, want)
	}
	if text := got.omissions(); !strings.Contains(text, "You changed ticketing/test/cluster,") {
		t.Errorf("the summary does not name the changed integration package:\n%s", text)
	}
}

func TestEmbeddedFilesCountForThePackageThatTestsThem(t *testing.T) {
	hasTests := map[string]bool{"ticketing/gateway/translation": true, "ticketing/gateway/translation/languages": false}
	if got := packageOf("gateway/translation/languages/de.json", hasTests); got != "ticketing/gateway/translation" {
		t.Errorf("a catalog counts for %q", got)
	}
}

// A renamed package must not drop out of make test unnoticed.
func TestListedPackagesHaveTests(t *testing.T) {
	t.Chdir("../..")
	hasTests, err := listPackages()
	if err != nil {
		t.Fatal(err)
	}
	all := slices.Collect(maps.Keys(hasTests))
	for _, pattern := range slices.Concat(verifiedPackages, corePackages, storyPackages) {
		if !slices.ContainsFunc(all, func(pkg string) bool { return hasTests[pkg] && matches([]string{pattern}, pkg) }) {
			t.Errorf("no package with tests matches %s", pattern)
		}
	}
}
