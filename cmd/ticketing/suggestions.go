package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"ticketing/internal/text/nearest"
)

// synonyms maps words that other programs use to the commands that they may mean here.
var synonyms = map[string][]string{
	"ls":     {"list"},
	"rm":     {"delete", "remove"},
	"delete": {"remove"},
	"remove": {"delete"},
	"revoke": {"delete"},
	"add":    {"create"},
	"new":    {"create"},
	"create": {"new", "add"},
	"show":   {"print", "list"},
	"start":  {"serve"},
	"run":    {"serve"},
	"setup":  {"init"},
	"health": {"status"},
	"signin": {"login"},
}

// unknownCommand returns the error for a word that is not a subcommand of parent.
func unknownCommand(parent *cobra.Command, typed string) error {
	path := parent.CommandPath()
	if name := nearestCommand(parent, typed); name != "" {
		return fmt.Errorf("unknown command %q; did you mean %q?", typed, path+" "+name)
	}
	return fmt.Errorf("unknown command %q; see %s --help", typed, path)
}

// nearestCommand returns the subcommand that was probably meant, or "". A match with an alias gives the current name.
func nearestCommand(parent *cobra.Command, typed string) string {
	var spellings []string
	names := map[string]string{}
	for _, c := range parent.Commands() {
		if c.Hidden {
			continue
		}
		for _, spelling := range append([]string{c.Name()}, c.Aliases...) {
			spellings = append(spellings, spelling)
			names[spelling] = c.Name()
		}
	}

	typed = strings.ToLower(typed)
	for _, name := range synonyms[typed] {
		if slices.Contains(spellings, name) {
			return name
		}
	}
	return names[nearestName(typed, spellings)]
}

// nearestName returns the only name that begins with typed, or else the closest spelling, or else "".
func nearestName(typed string, names []string) string {
	longer := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !strings.HasPrefix(name, typed) })
	if len(longer) == 1 && len(typed) > 1 {
		return longer[0]
	}
	return nearest.Name(typed, names)
}

// flagError adds a suggestion, or a pointer to the help, to an error from parsing the flags of c.
func flagError(c *cobra.Command, err error) error {
	// The flags of a misspelled command are parsed by its parent, which does not know them.
	if words := c.Flags().Args(); len(words) > 0 && nearestCommand(c, words[0]) != "" {
		return unknownCommand(c, words[0])
	}

	if typed, ok := strings.CutPrefix(err.Error(), "unknown flag: --"); ok {
		var names []string
		c.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
		if name := nearestName(typed, names); name != "" {
			return fmt.Errorf("%w; did you mean --%s?", err, name)
		}
	}
	return fmt.Errorf("%w; see %s --help", err, c.CommandPath())
}
