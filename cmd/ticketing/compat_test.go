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

// Commands stay, with their flags, and what these are when nobody sets them.
func TestCommandsStay(t *testing.T) {
	for _, v := range os.Environ() { // some flags begin with what the environment says
		if name, _, _ := strings.Cut(v, "="); strings.HasPrefix(name, "TICKETING_") {
			t.Setenv(name, "")
		}
	}
	compat.Keep(t, "commands.txt", commandLines((&app{}).root()))
}

// commandLines lists a command, its flags, and the commands below it.
func commandLines(c *cobra.Command) []string {
	lines := []string{c.CommandPath()}
	for _, alias := range c.Aliases {
		lines = append(lines, c.CommandPath()+" is also "+alias)
	}
	flag := func(f *pflag.Flag) {
		lines = append(lines, fmt.Sprintf("%s --%s %s %q", c.CommandPath(), f.Name, f.Value.Type(), f.DefValue))
		if f.Shorthand != "" {
			lines = append(lines, fmt.Sprintf("%s -%s is --%s", c.CommandPath(), f.Shorthand, f.Name))
		}
	}
	c.InheritedFlags().VisitAll(flag)
	c.NonInheritedFlags().VisitAll(flag)
	for _, sub := range c.Commands() {
		lines = append(lines, commandLines(sub)...)
	}
	return lines
}
