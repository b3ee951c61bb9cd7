package main

import (
	"maps"
	"path"
	"slices"
	"strings"
)

// verifiedPackages have only tests that compare lists and generated files with the source.
var verifiedPackages = []string{"docs", "gateway/openapi", "plugins/abi/gendoc", "test/architecture"}

// A testSet has the names of tests by the directory of their package. One pattern selects them in all packages, so a
// test with the same name elsewhere must be listed too.
type testSet map[string][]string

// listChecks are the other tests that compare a list with the source. None of them starts a server or a browser.
var listChecks = testSet{
	"cmd/ticketing":    {"TestCommandsStay"},
	"deploy/packaging": {"TestEmbeddedFilesHaveKnownOrigin", "TestImageSettingsMatchDockerfile"},
	"gateway": {
		"TestDescribedLimits",
		"TestDescriptionCoversWebhookEvents",
		"TestDescriptionMatchesRoutes",
		"TestDescriptionMatchesTypes",
		"TestEveryStaffRouteIsAudited",
		"TestHostileRowsAreProven",
		"TestSecurityEventsAreListed",
		"TestTypesAreDescribed",
	},
	"gateway/audit":             {"TestEveryActionHasASentence"},
	"gateway/web":               {"TestEveryAdminPageHasAGuide", "TestLanguagesAreWhole"},
	"gateway/widget":            {"TestEveryLanguageHasAllStrings"},
	"internal/rules/conditions": {"TestReferenceText"},
	"node/clusterconfig":        {"TestEverySettingHasAScope", "TestEverySettingIsCopiedOrListed"},
	"plugins/abi":               {"TestFrameGolden"},
	"plugins/sdk":               {"TestSDKsCallEveryHostFunction"},
	"runtime/pairs":             {"TestGolden"},
	"test/compat":               {"TestAPIStays", "TestEachBreakHasAnUpgradeStep", "TestSettingsStay"},
	"test/compat/protocol":      {"TestProtocolNumbersStay"},
	"test/contract":             {"TestTourLacksNoPage"},
	"test/model":                {"TestEveryStringIsDeclared", "TestEveryWriteHasAnActionOrAReason"},
	"test/quick":                {"TestLandingRunsEveryTestOnce", "TestListedPackagesHaveTests", "TestListedTestsExist"},
	"test/server/accounts":      {"TestAccessFileHasEveryRoute"},
	"test/soak":                 {"TestEveryRetentionRowHasData"},
}

// generators check a generated file in the same way, and rewrite it with -update.
var generators = testSet{
	"cmd/ticketing":             {"TestSettingsAreDocumented"},
	"domain":                    {"TestCodesStay"},
	"gateway":                   {"TestAccessIsWritten", "TestRoutesAreWritten"},
	"gateway/builder":           {"TestCookbookListsTheTemplates"},
	"internal/rules/conditions": {"TestReferenceTables"},
	"plugins/compile":           {"TestChildrenThatDie"},
	"plugins/host":              {"TestCheckRefuses", "TestHostile"},
	"plugins/meter":             {"TestRefused"},
	"plugins/sdk":               {"TestGeneratedFilesMatchTheABI", "TestSDKsListTheDeclaredFields"},
	"runtime/wire":              {"TestGolden"},
}

// slowGenerators need a server or compilers, so make verify leaves them out. They read what the generators write.
var slowGenerators = testSet{
	"test/conformance":     {"TestCompiledGuests", "TestGuests"},
	"test/server/accounts": {"TestAccess"},
}

// packagesOf returns the import paths of the packages that have the tests.
func packagesOf(sets ...testSet) []string {
	var dirs []string
	for _, set := range sets {
		dirs = slices.AppendSeq(dirs, maps.Keys(set))
	}
	slices.Sort(dirs)
	return importPaths(slices.Compact(dirs))
}

func importPaths(dirs []string) []string {
	var paths []string
	for _, dir := range dirs {
		paths = append(paths, path.Join(module, dir))
	}
	return paths
}

// patternOf returns a value for -run or -skip that matches exactly the tests.
func patternOf(sets ...testSet) string {
	var names []string
	for _, set := range sets {
		names = append(names, slices.Concat(slices.Collect(maps.Values(set))...)...)
	}
	slices.Sort(names)
	return "^(" + strings.Join(names, "|") + ")$"
}
