package web

import (
	"regexp"
	"slices"
)

// minified lists the files of a first page load. They have no string that spans lines, which minify would change.
var minified = append([]string{"app.css", "components.css", "forum.css", "app.js", "code.js", "composer.js", "confirm.js",
	"drafts.js", "menu.js", "times.js"}, forumModules...)

// commentLines matches indentation, and comments that have their lines to themselves.
var commentLines = regexp.MustCompile(`(?m)^ *(?://.*\n|/\*(?:[^*]|\*+[^*/])*\*+/\n)?`)

// trailingComment matches a comment after a statement or a brace. It has no quote or slash, and so cannot be the rest
// of a string, a regular expression or a block comment.
var trailingComment = regexp.MustCompile("(?m)([;{]) // [^\"'`/\n]*$")

// minify removes comments and indentation from the files that every reader loads, so that the sources can be documented
// without a build step and without slowing down the first page. Other files are returned unchanged.
func minify(name string, source []byte) []byte {
	if !slices.Contains(minified, name) {
		return source
	}
	return trailingComment.ReplaceAll(commentLines.ReplaceAll(source, nil), []byte("$1"))
}
