package main

import (
	_ "embed"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// exampleLines has one command line per line, with the most common use of each command or group first.
//
//go:embed examples.txt
var exampleLines string

const rootExamples = `  sudo ticketing init                              # set up a new server
  ticketing serve --dev                            # try it on this machine
  ticketing login --url https://forum.example.org  # sign in for the commands below
  ticketing import disqus comments.xml.gz --dry-run
  ticketing backup monday.tar.zst`

// maxGroupExamples is the number of examples that the help of a group takes from its subcommands.
const maxGroupExamples = 3

// addExamples adds each of exampleLines to the command that it runs, and to the groups above that command. A command
// that declares its own examples keeps them.
func addExamples(root *cobra.Command) {
	examples := map[*cobra.Command][]string{}
	for line := range strings.Lines(exampleLines) {
		words := strings.Fields(line)
		program := slices.Index(words, root.Name())
		if program < 0 {
			continue
		}

		target, _ := findCommand(root, words[program+1:])
		for c := target; c != root; c = c.Parent() {
			if c == target || len(examples[c]) < maxGroupExamples {
				examples[c] = append(examples[c], "  "+strings.TrimSpace(line))
			}
		}
	}

	for c, lines := range examples {
		if c.Example == "" {
			c.Example = strings.Join(lines, "\n")
		}
	}
	root.Example = rootExamples
}
