package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

func TestHelpBeginsWithEverydayCommands(t *testing.T) {
	anonymous(t)
	t.Setenv("TICKETING_URL", "https://forum.example.org/")
	help := succeed(t, "", "--help")
	for _, args := range [][]string{{}, {"-h"}, {"help"}} {
		if got := succeed(t, "", args...); got != help {
			t.Errorf("%q prints another help:\n%s", args, got)
		}
	}

	rest := help
	for _, want := range []string{"Everyday commands:\n  init ", "\n  serve ", "\n  backup ", "\n  login ",
		"\n  cluster ", "Examples:", "--version", "https://forum.example.org/docs/manual"} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is missing or out of order:\n%s", want, help)
		}
	}
	for _, c := range (&app{}).root().Commands() {
		if listed := strings.Contains(help, "\n  "+c.Name()+" "); listed == c.Hidden {
			t.Errorf("%s: listed is %v, and hidden is %v", c.Name(), listed, c.Hidden)
		}
	}
	wantAll(t, succeed(t, "", "help", "space", "list"), "ticketing space list [flags]", "Examples:", "/docs/manual")
	wantAll(t, succeed(t, "", cobra.ShellCompRequestCmd, "help", "space", "li"), "list\n")
}

func TestPluginHelpHasSections(t *testing.T) {
	help := succeed(t, "", "plugin", "--help")
	wantAll(t, help, "Write a plugin:\n  build ", "Roll out a version:\n  activate ", "Observe rules:", "Share plugins:")
	if strings.Contains(help, "Additional Commands") {
		t.Errorf("a command is in no section:\n%s", help)
	}
}

func TestVersionFlag(t *testing.T) {
	if got, want := succeed(t, "", "--version"), succeed(t, "", "version"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTyposGetSuggestions(t *testing.T) {
	anonymous(t)
	for typed, want := range map[string]string{
		"serv":                       `"ticketing serve"`,
		"serv --config node.yaml":    `"ticketing serve"`,
		"Serve":                      `"ticketing serve"`,
		"start":                      `"ticketing serve"`,
		"apikey list":                `"ticketing api-key"`,
		"hash":                       `"ticketing hash-list"`,
		"space lst":                  `"ticketing space list"`,
		"space ls --json":            `"ticketing space list"`,
		"help space lst":             `"ticketing space list"`,
		"plugin signing-kye":         `"ticketing plugin signing-key"`,
		"plugin signing-key lsit":    `"ticketing plugin signing-key list"`,
		"backup verfy monday.tar":    `"ticketing backup verify"`,
		"serve --confg node.yaml":    "--config",
		"serve --public-url=example": "--public.url",
	} {
		if got := fail(t, "", strings.Fields(typed)...); !strings.HasSuffix(got, "did you mean "+want+"?") {
			t.Errorf("%s: got %q, want %s", typed, got, want)
		}
	}
}

// shellWord matches a word of a shell command, which may contain quoted parts.
var shellWord = regexp.MustCompile(`(?:"[^"]*"|'[^']*'|[^\s"'])+`)

// exampleArguments returns the arguments of each call of the program in a help text's examples.
func exampleArguments(examples string) (calls [][]string) {
	for line := range strings.Lines(strings.ReplaceAll(examples, "\\\n", " ")) {
		words := shellWord.FindAllString(strings.Replace(line, "-u ticketing", "", 1), -1)
		if comment := slices.Index(words, "#"); comment >= 0 {
			words = words[:comment]
		}
		program := slices.Index(words, "ticketing")
		if program < 0 {
			continue
		}

		args := []string{}
		for _, word := range words[program+1:] {
			if strings.ContainsAny(word[:1], "|<>&;") {
				break
			}
			args = append(args, strings.Trim(word, `"'`))
		}
		calls = append(calls, args)
	}
	return calls
}

func TestExamplesParse(t *testing.T) {
	calls := exampleArguments(exampleLines)
	var collect func(c *cobra.Command)
	collect = func(c *cobra.Command) {
		calls = append(calls, exampleArguments(c.Example)...)
		for _, sub := range c.Commands() {
			collect(sub)
		}
	}
	collect((&app{}).root())
	if len(calls) < 200 {
		t.Fatalf("only %d examples were found", len(calls))
	}

	for _, args := range calls {
		c, rest := findCommand((&app{}).root(), args)
		if !strings.HasPrefix("ticketing "+strings.Join(args, " "), c.CommandPath()) {
			t.Errorf("%q uses a former name", args)
		}
		if err := c.ParseFlags(rest); err != nil {
			t.Errorf("%q: %v", args, err)
		} else if err := c.ValidateArgs(c.Flags().Args()); err != nil {
			t.Errorf("%q: %v", args, err)
		} else if c.HasSubCommands() && c.Use == c.Name() {
			t.Errorf("%q stops at the group %s", args, c.CommandPath())
		}
	}
}

func TestEverydayCommandsHaveExamples(t *testing.T) {
	for _, c := range (&app{}).root().Commands() {
		if slices.Contains(helpSections[0].names, c.Name()) && c.Example == "" {
			t.Errorf("%s has no example", c.Name())
		}
	}
}
