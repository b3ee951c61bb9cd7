package sdk

import _ "embed"

//go:embed javascript/ticketing.d.ts
var declarations string

// Declarations returns the API of JavaScript and TypeScript plugins, as a TypeScript declaration file.
func Declarations() string { return declarations }

// JavaScript returns the files for plugins in JavaScript and TypeScript by name.
func JavaScript() (map[string][]byte, error) {
	return map[string][]byte{"ticketing.d.ts": []byte(declarations)}, nil
}
