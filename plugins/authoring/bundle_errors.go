package authoring

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	esbuild "github.com/evanw/esbuild/pkg/api"

	"ticketing/plugins/javascript"
)

const (
	maxBundleErrors = 10
	maxListedNames  = 5
)

// unresolvedPackage matches the error for an import that is not a path. Its groups are the import and its package.
var unresolvedPackage = regexp.MustCompile(`^Could not resolve "(((?:@[^/"]+/)?[^./#"][^/"]*)[^"]*)"`)

// bundleError explains a failed build. A package that needs Node.js gets one message, however many files it has.
func bundleError(dir string, messages []esbuild.Message, imports *importGraph) error {
	var inPackages, others []esbuild.Message
	for _, m := range messages {
		if nodeModule(m) != "" && javascript.PackageIn(m.Location.File) != "" {
			inPackages = append(inPackages, m)
		} else {
			others = append(others, m)
		}
	}

	errs := nodePackageErrors(dir, inPackages, imports)
	for _, m := range others {
		errs = append(errs, errors.New(formatDiagnostic(m)+importAdvice(m)))
	}
	return errors.Join(errs[:min(len(errs), maxBundleErrors)]...)
}

// nodeModule returns the built-in module of Node.js that an error is about, or "".
func nodeModule(m esbuild.Message) string {
	found := unresolvedPackage.FindStringSubmatch(m.Text)
	if found == nil || m.Location == nil {
		return ""
	}

	name, prefixed := strings.CutPrefix(found[1], "node:")
	saysBuiltIn := func(n esbuild.Note) bool { return strings.Contains(n.Text, "is built into node") }
	if prefixed || slices.ContainsFunc(m.Notes, saysBuiltIn) {
		return name
	}
	return ""
}

// importAdvice returns the next step to append to an error, or "" if the error is a mistake in the author's own code.
func importAdvice(m esbuild.Message) string {
	found := unresolvedPackage.FindStringSubmatch(m.Text)
	switch {
	case nodeModule(m) != "":
		return "; scripts cannot use Node.js modules, so remove the import"
	case found != nil && found[1] == found[2]:
		return "; install it with: npm install " + found[2]
	case found != nil:
		return fmt.Sprintf("; check that the package %s is installed, and that it exports this path", found[2])
	case m.Location != nil && javascript.PackageIn(m.Location.File) != "":
		return fmt.Sprintf("; the package %s cannot be bundled, so try another version or another package",
			javascript.PackageIn(m.Location.File))
	}
	return ""
}

// nodePackageErrors returns an error for each package that the project imports and that leads to a Node.js module.
func nodePackageErrors(dir string, messages []esbuild.Message, imports *importGraph) (errs []error) {
	modules := map[string][]string{} // by the package that the project imports
	through := map[string][]string{} // its dependencies that import those modules
	for i, file := range filesOf(dir, messages) {
		direct := packageOf(dir, file)
		for _, name := range imports.importedPackagesOf(dir, file) {
			modules[name] = append(modules[name], nodeModule(messages[i]))
			if name != direct {
				through[name] = append(through[name], direct)
			}
		}
	}

	for _, name := range slices.Sorted(maps.Keys(modules)) {
		text := fmt.Sprintf("the package %s needs Node.js modules (%s)", name, listNames(modules[name]))
		if len(through[name]) > 0 {
			text += fmt.Sprintf(" in its own code or its dependencies (%s)", listNames(through[name]))
		}
		errs = append(errs, errors.New(text+", and has no browser build without them; import a part of the package "+
			"that needs none, or choose another package"))
	}
	return errs
}

// importedPackagesOf returns the packages through which the project in dir imports a file of a package.
func (g *importGraph) importedPackagesOf(dir, file string) (names []string) {
	dependents := g.dependents(file)
	for key, target := range g.targets {
		if dependents[target] && packageOf(dir, key.importer) == "" && packageOf(dir, target) != "" {
			names = append(names, packageOf(dir, target))
		}
	}
	if len(names) == 0 { // imports with a computed path are not in the graph
		return []string{packageOf(dir, file)}
	}
	return names
}

// listNames returns the first few distinct names, in alphabetical order.
func listNames(names []string) string {
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	if more := len(names) - maxListedNames; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:maxListedNames], ", "), more)
	}
	return strings.Join(names, ", ")
}

func formatDiagnostic(m esbuild.Message) string {
	if at := m.Location; at != nil {
		return fmt.Sprintf("%s:%d:%d: %s", at.File, at.Line, at.Column+1, m.Text)
	}
	return m.Text
}
