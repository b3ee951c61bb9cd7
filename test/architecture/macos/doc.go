// Package macos checks that the binary also compiles for macOS. It is separate from package architecture, so that
// make test need not compile the type checker.
package macos
