package main

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"ticketing/config"
	"ticketing/test/testutil/doctable"
)

var update = flag.Bool("update", false, "rewrite the list of settings in the documentation")

// TestSettingsAreDocumented: docs/reference/configuration.md says of every setting what its flag says, and names those that have
// none because they are secret.
func TestSettingsAreDocumented(t *testing.T) {
	const path = "../../docs/reference/configuration.md"
	flags := pflag.NewFlagSet("serve", pflag.ContinueOnError)
	configFlags(flags)
	table := doctable.Table{Path: path, Name: "settings", Head: []string{"Setting", "Description"}}
	for _, key := range config.Keys() {
		if f := flags.Lookup(key); f != nil {
			table.Add(key, words(f))
		} else if text, err := os.ReadFile(path); err != nil || !strings.Contains(string(text), "`"+key+"`") {
			t.Errorf("%s has no flag, and %s does not name it (%v)", key, path, err)
		}
	}
	if *update {
		table.Write(t)
	}
	table.Check(t)
}

// words is what the help says of a flag, with its default.
func words(f *pflag.Flag) string {
	switch f.DefValue {
	case "", "[]", "0", "false":
		return f.Usage
	}
	return f.Usage + " (default " + f.DefValue + ")"
}
