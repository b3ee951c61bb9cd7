package main

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// helpSection is a heading in the top-level help, with the names of its commands in the order in which they are shown.
type helpSection struct {
	title string
	names []string
}

// helpSections orders the top-level help. A name that is not registered is skipped, and a command that is not named
// here is listed last.
var helpSections = []helpSection{
	{"Everyday commands", []string{"init", "serve", "status", "backup", "restore", "login", "logout"}},
	{"Content and accounts", []string{"import", "export", "user", "space"}},
	{"Moderation", []string{"plugin", "rules", "model", "hash-list", "decision", "audit"}},
	{"Integrations", []string{"webhook", "api-key", "openapi"}},
	{"Server administration", []string{"config", "cluster", "session-key"}},
}

// addSection adds subcommands that the parent's help lists under a heading.
func addSection(parent *cobra.Command, title string, commands ...*cobra.Command) {
	parent.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, c := range commands {
		c.GroupID = title
	}
	parent.AddCommand(commands...)
}

// setHelp gives the root its grouped help, and ends the help of every command with a link to the manual.
func setHelp(root *cobra.Command) {
	standard := root.HelpFunc()
	root.SetHelpFunc(func(c *cobra.Command, args []string) {
		var text strings.Builder
		out := c.OutOrStdout()
		c.SetOut(&text)
		if c == root {
			printRootHelp(&text, root)
		} else {
			standard(c, args)
		}
		c.SetOut(out)

		fmt.Fprint(out, strings.ReplaceAll(text.String(), switchValues, strings.Repeat(" ", len(switchValues))))
		fmt.Fprintf(out, "\nManual: %s\n", manualLink())
	})

	root.SetHelpCommand(&cobra.Command{
		Use:               "help [COMMAND]",
		Short:             "Show the help of a command",
		RunE:              runHelp,
		ValidArgsFunction: completeCommand,
	})
}

// switchValues is what the flag library appends to every Boolean flag in the help. Hardly anybody needs that form.
const switchValues = "[=true|false]"

func completeCommand(help *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	var names []string
	c, _ := findCommand(help.Root(), args)
	for _, sub := range c.Commands() {
		if !sub.Hidden && strings.HasPrefix(sub.Name(), typed) {
			names = append(names, sub.Name())
		}
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}

func runHelp(help *cobra.Command, args []string) error {
	c, rest := findCommand(help.Root(), args)
	if len(rest) > 0 && c.HasSubCommands() {
		return unknownCommand(c, rest[0])
	}
	c.InitDefaultHelpFlag()
	return c.Help()
}

// findCommand follows words down from c as far as they name subcommands, and returns the remaining words.
func findCommand(c *cobra.Command, words []string) (*cobra.Command, []string) {
	if len(words) == 0 {
		return c, nil
	}
	for _, sub := range c.Commands() {
		if sub.Name() == words[0] || sub.HasAlias(words[0]) {
			return findCommand(sub, words[1:])
		}
	}
	return c, words
}

func printRootHelp(w io.Writer, root *cobra.Command) {
	fmt.Fprintf(w, "%s\n\nUsage:\n  ticketing COMMAND [flags]\n", root.Short)

	remaining := slices.DeleteFunc(slices.Clone(root.Commands()), func(c *cobra.Command) bool { return c.Hidden })
	for _, section := range helpSections {
		var commands []*cobra.Command
		for _, name := range section.names {
			if i := slices.IndexFunc(remaining, func(c *cobra.Command) bool { return c.Name() == name }); i >= 0 {
				commands = append(commands, remaining[i])
				remaining = slices.Delete(remaining, i, i+1)
			}
		}
		printCommands(w, section.title, commands)
	}
	printCommands(w, "Other commands", remaining)

	fmt.Fprintf(w, "\nExamples:\n%s\n\nFlags:\n%s", root.Example, root.LocalFlags().FlagUsages())
	fmt.Fprintln(w, "\nRun \"ticketing COMMAND --help\" for the flags and examples of a command.")
}

func printCommands(w io.Writer, title string, commands []*cobra.Command) {
	fmt.Fprintf(w, "\n%s:\n", title)
	for _, c := range commands {
		fmt.Fprintf(w, "  %-*s  %s\n", c.NamePadding(), c.Name(), c.Short)
	}
}

// manualLink says where the manual is, which every server has.
func manualLink() string {
	const path = "/docs/manual"
	server := remote{url: cmp.Or(os.Getenv("TICKETING_URL"), rememberedServer())}
	if server.url == "" {
		return path + " on your server, or " + defaultURL + path + " with serve --dev"
	}
	return strings.TrimRight(server.shownURL(), "/") + path
}
