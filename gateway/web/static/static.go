// Package static embeds the pages' style sheets and scripts. Only package web imports it, so that an edit recompiles
// two packages.
package static

import "embed"

// Files are the files of this directory, and those of other projects in vendor.
//
//go:embed *.css *.js vendor
var Files embed.FS
