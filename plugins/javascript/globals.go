package javascript

import (
	_ "embed"
	"regexp"
)

var (
	//go:embed encoding.js
	encodingSource string
	//go:embed url_host.js
	urlHostSource string
	//go:embed url.js
	urlSource string

	usesURL      = regexp.MustCompile(`\bURL(SearchParams)?\b`)
	usesEncoding = regexp.MustCompile(`\bText(En|De)coder\b`)

	// moduleSyntax matches what connects these files for tsc and ESLint. In the engine they share one scope.
	moduleSyntax = regexp.MustCompile(`(?m)^(import .*|export )`)
)

// globalsFor returns the code that defines the web classes which a script names. Other scripts do not pay for them at
// startup, or with a larger heap.
func globalsFor(script string) string {
	var source string
	switch {
	case usesURL.MatchString(script):
		source = encodingSource + urlHostSource + urlSource
	case usesEncoding.MatchString(script):
		source = encodingSource
	default:
		return ""
	}
	return "{\n" + moduleSyntax.ReplaceAllString(source, "") + "}\n"
}
