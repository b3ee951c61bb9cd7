package javascript

import (
	"fmt"
	"regexp"
)

// sharedCounterKey finds the option of increment that looks as if it counted all authors.
var sharedCounterKey = regexp.MustCompile("\\bper[\"']?\\s*:\\s*[\"'`](post|parent|text|title|body|source)[\"'`]")

// Warnings describes what a script's module does that its author probably does not intend. Any other module has none.
func Warnings(module []byte) (warnings []string) {
	project, ok := Project(module)
	if !ok {
		return nil
	}
	if found := sharedCounterKey.FindStringSubmatch(project.Script); found != nil {
		warnings = append(warnings, fmt.Sprintf("a counter with per: %q counts only the items of the current author, "+
			"because state is stored with each author; to detect a text that many authors post, read "+
			"item.similarAuthors", found[1]))
	}
	return warnings
}
