package main

import "slices"

// A testRun is one call of go test.
type testRun struct {
	packages  []string
	run, skip string // patterns, or empty
	flags     []string
}

func (r testRun) arguments() []string {
	return slices.Concat([]string{"-run", r.run, "-skip", r.skip}, r.packages, r.flags)
}

func verifyRuns() []testRun {
	return []testRun{
		{packages: importPaths(verifiedPackages)},
		{packages: packagesOf(listChecks, generators), run: patternOf(listChecks, generators), flags: []string{"-short"}},
	}
}

func fixRuns() []testRun {
	// Several packages write to one file, so they must take turns.
	flags := []string{"-p=1", "-update"}
	return []testRun{
		{packages: packagesOf(generators), run: patternOf(generators), flags: flags},
		{packages: packagesOf(slowGenerators), run: patternOf(slowGenerators), flags: flags},
	}
}

func (p plan) testRuns() []testRun {
	return []testRun{
		{packages: slices.Concat(p.core, p.changed), skip: patternOf(listChecks, generators)},
		// The smoke package runs the server as a process, so Go's test cache would not notice that it has changed.
		{packages: p.stories, run: storyPattern, flags: []string{"-count=1"}},
	}
}

// restRuns starts with the packages in first, which may also be in other modules.
func (p plan) restRuns(first []string) []testRun {
	packages := slices.DeleteFunc(slices.Concat(first, p.stories, p.omitted), func(pkg string) bool {
		return slices.Contains(p.core, pkg) || slices.Contains(p.changed, pkg)
	})
	return []testRun{{packages: packages, skip: storyPattern + "|" + patternOf(listChecks, generators)}}
}
