// Package languages embeds the catalogs. Only package translation imports it, so that an edit recompiles two packages.
package languages

import "embed"

// Files has one catalog for each language, named after its tag.
//
//go:embed *.json
var Files embed.FS
