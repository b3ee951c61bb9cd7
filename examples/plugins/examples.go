// Package plugins embeds the example plugins, which the script editor offers as starting points.
package plugins

import "embed"

// FS has a directory for each example, with its rule.js, plugin.json, config.json and golden.json.
//
//go:embed */rule.js */*.json
var FS embed.FS
