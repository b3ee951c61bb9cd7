package domain

import "context"

// A ScriptProject is the source of a JavaScript plugin: the text of each file that its author edits.
type ScriptProject struct {
	Script   string
	Manifest string // plugin.json
	Tests    string // golden.json; may be empty
	Config   string // config.json; may be empty
}

// A ScriptTemplate is a working project from which a new script can start.
type ScriptTemplate struct {
	Name, Description string
	Project           ScriptProject
}

// A ScriptResult is the result of running an unsaved script on a sample, or of one of its tests.
type ScriptResult struct {
	Test    string       // the name of the test; empty for a sample
	Fault   *GoldenFault // why the test failed; nil if it passed
	Outcome RuleOutcome
	Logs    []RuleLog
}

// ScriptService supports the script editor. It stores nothing: a script is saved with [PluginService.Upload].
type ScriptService interface {
	// Templates returns the starter project, followed by the examples.
	Templates() ([]ScriptTemplate, error)
	// Declarations returns the script API as a TypeScript declaration file.
	Declarations() string
	// Files returns a project's directory as the plugin commands expect it, by slash-separated path.
	Files(name string, p ScriptProject) (map[string][]byte, error)
	// Build returns a project's module, without running the script. A mistake in a file is Invalid, and the error's
	// field is "script", "manifest", "tests" or "config".
	Build(p ScriptProject) ([]byte, error)

	// IsScript reports whether a version's manifest says that it was built from a script.
	IsScript(m Manifest) bool
	// Source returns the project of a stored version. It is NotFound if the version was not built from a script.
	Source(ctx context.Context, version Digest) (ScriptProject, error)

	// Try runs a module from Build on one item, with the rule's name, config and limits, and with empty state. A server
	// that requires signatures refuses with Forbidden. It is Limited if too many trials are waiting for the CPU.
	Try(ctx context.Context, module []byte, rule Rule, item *Item) (ScriptResult, error)
	// Test runs the golden tests of a module from Build, and is refused in the same cases as Try.
	Test(ctx context.Context, module []byte) ([]ScriptResult, error)
}
