package javascript

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

var (
	// packagePath matches a path up to the innermost npm package that contains it.
	packagePath = regexp.MustCompile(`^\S*\bnode_modules/((?:@[^/\s]+/)?[^/\s]+)/`)
	// missingFeature matches the errors of code that was written for Node.js or for a browser.
	missingFeature = regexp.MustCompile(`ReferenceError: '?([\w$]+)'? is not defined|there is no (Intl)`)
)

// PackageIn returns the npm package of the first path in a text that is below node_modules, or "" if there is none.
func PackageIn(text string) string {
	for field := range strings.FieldsSeq(text) {
		if m := packagePath.FindStringSubmatch(field); m != nil {
			return m[1]
		}
	}
	return ""
}

// PackageAdvice returns the next step after an exception in a package, or "" if the message describes something else.
func PackageAdvice(message string) string {
	name := PackageIn(message)
	if strings.Contains(message, "Dynamic require of") { // esbuild's own code throws it, outside the package
		return "A package computes the name of a module that it requires, so the build cannot bundle that module. " +
			"Import a part of the package that does not, or choose another package."
	}
	if name == "" {
		return ""
	}
	if m := missingFeature.FindStringSubmatch(message); m != nil {
		return fmt.Sprintf("The package %s needs %s, which scripts do not have. Import a part of the package that "+
			"works without it, or choose another package.", name, m[1]+m[2])
	}
	return fmt.Sprintf("The package %s threw this error. Check how the script calls it, and that it works without "+
		"Node.js and without a DOM.", name)
}

// BlameSize returns a sentence that names the largest package of a script's module, or "" if there is none.
func BlameSize(module []byte) string {
	project, _ := Project(module)
	if name, _ := largestPackage(project.Script); name != "" {
		return fmt.Sprintf("The script's largest package is %s.", name)
	}
	return ""
}

// largestPackage returns the npm package that has the most code in a bundled script, and the size of that code. The
// name is empty if the author's own code is larger.
func largestPackage(script string) (name string, bytes int) {
	sizes := map[string]int{"": 0}
	current := ""
	for line := range strings.Lines(script) {
		if bundledFile.MatchString(line) {
			current = PackageIn(line)
		}
		sizes[current] += len(line)
	}

	name = slices.MaxFunc(slices.Sorted(maps.Keys(sizes)), func(a, b string) int {
		return cmp.Compare(sizes[a], sizes[b])
	})
	return name, sizes[name]
}

// sizeAdvice returns the next step for a script that exceeds MaxScript.
func sizeAdvice(script string) string {
	name, bytes := largestPackage(script)
	if name == "" {
		return "Move long lists into the rule's configuration."
	}
	return fmt.Sprintf("The package %s takes %d of them. Import a smaller part of it, or choose another package.", name,
		bytes)
}
