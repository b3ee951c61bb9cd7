package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/text/lists"
	"ticketing/internal/textfile"
)

// listEdit holds the flags of plugin words.
type listEdit struct {
	domains, replace, skip, begin bool
	add, remove                   []string
	file, try, why, action        string
	disguised                     *bool // nil means unchanged
}

func (a *app) pluginWords() *cobra.Command {
	var e listEdit
	var c *cobra.Command
	disguised := false
	c = a.pluginCommand("words NAME [LIST]", "Show or edit a rule's word and domain lists",
		between(1, 2), func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			name := ""
			if len(args) > 1 {
				name = args[1]
			}
			if c.Flags().Changed("disguised") {
				e.disguised = &disguised
			}
			return a.words(ctx, api, args[0], name, &e, asJSON)
		})
	c.Long = `Show or edit a rule's word and domain lists. LIST is a list's label or its position, starting at 1.

Without LIST, the command shows all lists of the rule. With LIST, it prints the entries one per
line, in the format that --file reads. An edit leaves the rest of the rule's config unchanged.`
	f := c.Flags()
	f.BoolVar(&e.domains, "domains", false, "use the list's domains instead of its words")
	f.StringArrayVar(&e.add, "add", nil, "add an entry; may be repeated")
	f.StringArrayVar(&e.remove, "remove", nil, "remove an entry; may be repeated")
	f.StringVar(&e.file, "file", "", "add the entries in this file, one per line; - reads standard input")
	f.BoolVar(&e.replace, "replace", false, "with --file, remove entries that are not in the file")
	f.BoolVar(&e.skip, "skip", false, "skip invalid lines and save the rest")
	f.BoolVar(&e.begin, "new", false, "create the list if it does not exist")
	f.BoolVar(&disguised, "disguised", false, "also match obfuscated spellings, such as b4dword or b a d w o r d")
	f.StringVar(&e.action, "action", "", "action on a match in a new list, if the rule supports per-list actions: "+
		strings.Join(ruleconfig.Actions, ", "))
	f.StringVar(&e.try, "try", "", "evaluate this text with the rule after applying any changes")
	f.StringVar(&e.why, "why", "", "reason to record in the plugin's history")
	return c
}

func (a *app) words(ctx context.Context, api *client.Client, rule, name string, e *listEdit, asJSON bool) error {
	changes, err := e.changes(name)
	if err != nil {
		return err
	}
	for _, change := range changes {
		done, err := api.ChangeRuleList(ctx, rule, change)
		if err != nil {
			return err
		}
		if err := a.printListChange(&done, asJSON); err != nil {
			return err
		}
	}
	switch {
	case e.try != "":
		return a.tryWords(ctx, api, rule, e.try, asJSON)
	case len(changes) > 0:
		return nil
	case name == "" && !e.domains:
		return a.printLists(ctx, api, rule, asJSON)
	}
	l, err := api.RuleList(ctx, rule, name, e.kind())
	if err != nil {
		return err
	}
	if asJSON {
		return a.json(l)
	}
	_, err = fmt.Fprint(a.out, lists.Text(l.Entries))
	return err
}

func (e *listEdit) kind() string {
	if e.domains {
		return "domains"
	}
	return "words"
}

// changes returns the requests to send to the server, in order.
func (e *listEdit) changes(name string) (all []client.RuleListChange, err error) {
	one := client.RuleListChange{
		List:      name,
		Kind:      e.kind(),
		Skip:      e.skip,
		Why:       e.why,
		New:       e.begin,
		Action:    e.action,
		Disguised: e.disguised,
	}
	if e.replace && e.file == "" {
		return nil, errors.New("--replace requires --file with the new entries of the list")
	}
	if e.file != "" {
		next := one
		next.Mode = "add"
		if e.replace {
			next.Mode = "replace"
		}
		if next.Entries, err = readLines(e.file); err != nil {
			return nil, err
		}
		all = append(all, next)
	}
	for _, c := range []struct {
		mode    string
		entries []string
	}{{"remove", e.remove}, {"add", e.add}} {
		if len(c.entries) > 0 {
			next := one
			next.Mode = c.mode
			next.Entries = c.entries
			all = append(all, next)
		}
	}
	if len(all) == 0 && e.disguised != nil {
		one.Mode = "add"
		one.Entries = []string{}
		all = append(all, one)
	}
	return all, nil
}

// readLines reads the lines of a text file, or of standard input for "-".
func readLines(path string) ([]string, error) {
	var text []byte
	var err error
	if path == "-" {
		text, err = textfile.All(os.Stdin)
	} else {
		text, err = textfile.Read(path)
	}
	if err == nil && strings.TrimSpace(string(text)) == "" { // often the result of a failed export
		err = errors.New("the file is empty")
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return strings.Split(strings.TrimRight(string(text), "\r\n"), "\n"), nil
}

// printListChange prints the result of a list change, including warnings and skipped lines.
func (a *app) printListChange(done *client.RuleListChanged, asJSON bool) error {
	if asJSON {
		return a.json(done)
	}
	fmt.Fprintf(a.out, "%s, %s: %d added, %d removed, %d in total\n", done.List, done.Kind, done.Added, done.Removed,
		done.Count)
	for _, n := range done.Warnings {
		fmt.Fprintf(a.err, "line %d, %s: %s\n", n.Line, display.Printable(n.Text), n.Why)
	}
	for _, n := range done.Refused {
		fmt.Fprintf(a.err, "skipped: line %d, %s: %s\n", n.Line, display.Printable(n.Text), n.Why)
	}
	return nil
}

func (a *app) printLists(ctx context.Context, api *client.Client, rule string, asJSON bool) error {
	all, err := api.RuleLists(ctx, rule)
	if err != nil {
		return err
	}
	if asJSON {
		return a.json(all)
	}
	var rows [][]string
	for _, l := range all {
		rows = append(rows, []string{l.List, l.Kind, l.Action, strconv.Itoa(l.Count), l.Title})
	}
	return a.table([]string{"LIST", "KIND", "ACTION", "ENTRIES", "TITLE"}, rows)
}

func (a *app) tryWords(ctx context.Context, api *client.Client, rule, text string, asJSON bool) error {
	tried, err := api.Try(ctx, rule, client.Trial{Text: text})
	if err != nil {
		return err
	}
	if asJSON {
		return a.json(tried)
	}
	o := tried.Outcome
	said := o.Action.String()
	if o.Failure != "" {
		said = "failed: " + o.Failure
	}
	for _, more := range []string{strings.Join(o.Labels, ", "), o.Detail} {
		if more != "" {
			said += "; " + display.Printable(more)
		}
	}
	_, err = fmt.Fprintln(a.out, said)
	return err
}
