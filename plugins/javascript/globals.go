package javascript

import (
	_ "embed"
	"regexp"
)

var (
	//go:embed casing.js
	casingSource string
	//go:embed encoding.js
	encodingSource string
	//go:embed url_host.js
	urlHostSource string
	//go:embed url.js
	urlSource string

	usesURL      = regexp.MustCompile(`\bURL(SearchParams)?\b`)
	usesEncoding = regexp.MustCompile(`\bText(En|De)coder\b`)
	passesLocale = regexp.MustCompile(`\btoLocale(Lower|Upper)Case(\(\s*[^\s)]|\.(call|apply)\b)`)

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

// casingFor returns the code that accepts a locale in case conversions, if a script passes one.
func casingFor(script string) string {
	if !passesLocale.MatchString(script) {
		return ""
	}
	return "{\n" + casingSource + "}\n"
}
