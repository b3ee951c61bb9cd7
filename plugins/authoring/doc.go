// Package authoring implements the offline tools for plugin authors. It scaffolds a plugin, builds it with its
// language's toolchain, runs its golden tests and labeled data on the real host, and inspects modules.
//
// A plugin is a directory with its source code and plugin.json (the manifest). It may also contain
// golden.json (golden tests) and config.json (the default configuration).
package authoring
