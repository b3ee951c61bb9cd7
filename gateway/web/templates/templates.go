// Package templates embeds the pages' templates. Only package web imports it, so that an edit recompiles two packages.
package templates

import "embed"

// Files has one directory for each area of the site.
//
//go:embed */*.html
var Files embed.FS
