package javascript

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
)

//go:embed runtime.js
var runtime string

var (
	// declaration matches a paragraph of runtime.js that has nothing but the declaration of one name and its comments.
	declaration = regexp.MustCompile(`^(?:[/ ].*\n)*(export )?(?:const|function|class) (\w+).*(?:\n[\t}].*)*\n?$`)
	// notCode matches the comments, strings and property names of runtime.js, in which a name is not a use.
	notCode = regexp.MustCompile(`(?s)/\*.*?\*/|"[^"\n]*"|[\w)\]]\.\w+`)
	// mayUseAnyExport matches the ways in which a script can reach an export without naming it.
	mayUseAnyExport = regexp.MustCompile(`\b(?:import|export)\s*[*(/]|\bimport\s+[\w$]+\s*,`)
)

// runtimeFor returns runtime.js without the declarations that a script cannot reach. The engine copies its heap for
// each item, which is most of what a short script costs, and every function takes space there.
func runtimeFor(script string) string {
	if mayUseAnyExport.MatchString(script) {
		return runtime
	}

	inScript := map[string]bool{}
	for _, name := range word.FindAllString(script, -1) {
		inScript[name] = true
	}

	// A name is declared before its uses, so one backward pass also drops what only dropped code has used.
	inRuntime := map[string]bool{}
	var kept []string
	for _, paragraph := range slices.Backward(strings.Split(runtime, "\n\n")) {
		if m := declaration.FindStringSubmatch(paragraph); m != nil {
			exported := m[1] != ""
			if name := m[2]; !inRuntime[name] && !(exported && inScript[name]) {
				continue
			}
		}

		kept = append(kept, paragraph)
		code := notCode.ReplaceAllStringFunc(paragraph, func(s string) string { return s[:1] + " " })
		for _, name := range word.FindAllString(code, -1) {
			inRuntime[name] = true
		}
	}

	slices.Reverse(kept)
	return strings.Join(kept, "\n\n")
}
