package main

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"ticketing/test/compat"
)

// Released commands keep working, with their flags and defaults.
func TestCommandsStay(t *testing.T) {
	for _, v := range os.Environ() { // some defaults come from the environment
		if name, _, _ := strings.Cut(v, "="); strings.HasPrefix(name, "TICKETING_") {
			t.Setenv(name, "")
		}
	}
	compat.Keep(t, "commands.txt", commandLines("ticketing", (&app{}).root()))
}

// commandLines lists the command at path, its flags, and the commands below it under each of their names.
func commandLines(path string, c *cobra.Command) []string {
	lines := []string{path}
	flag := func(f *pflag.Flag) {
		lines = append(lines, fmt.Sprintf("%s --%s %s %q", path, f.Name, f.Value.Type(), f.DefValue))
		if f.Shorthand != "" {
			lines = append(lines, fmt.Sprintf("%s -%s is --%s", path, f.Shorthand, f.Name))
		}
	}
	c.InheritedFlags().VisitAll(flag)
	c.NonInheritedFlags().VisitAll(flag)
	for _, sub := range c.Commands() {
		for _, name := range append([]string{sub.Name()}, sub.Aliases...) {
			lines = append(lines, commandLines(path+" "+name, sub)...)
		}
	}
	return lines
}
