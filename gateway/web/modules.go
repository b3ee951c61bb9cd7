package web

import (
	"regexp"
	"slices"
)

// forumModules lists the JavaScript modules that are served as forum.js. Each imports only earlier ones, and the
// last one starts the others.
var forumModules = []string{
	"patch.js",
	"topic_viewport.js",
	"messages.js",
	"topic_loader.js",
	"topic_history.js",
	"topic_links.js",
	"topic_progress.js",
	"topic_forms.js",
	"forum.js",
}

// listModules lists the modules that are served as topic_list.js.
var listModules = []string{"patch.js", "topic_list.js"}

var moduleSyntax = regexp.MustCompile(`(?m)^(import \{.*;\n|export )`)

// linkModules turns concatenated modules into one script, without a build step. They then share a scope, so their
// top-level names must differ. In a strict block, a duplicate is a syntax error.
func linkModules(modules []byte) []byte {
	return slices.Concat([]byte("\"use strict\";{\n"), moduleSyntax.ReplaceAll(modules, nil), []byte("}\n"))
}
