package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/plugins/authoring"
)

func (a *app) pluginNew() *cobra.Command {
	var lang string
	c := &cobra.Command{
		Use:   "new NAME",
		Short: "Create a plugin project with a working example rule",
		Args:  between(1, 1),
	}
	c.Flags().StringVar(&lang, "lang", "go", "language: "+strings.Join(authoring.Languages(), ", "))
	c.RunE = func(_ *cobra.Command, args []string) error {
		files, err := authoring.New(args[0], lang)
		if err != nil {
			return err
		}
		for _, f := range files {
			fmt.Fprintln(a.out, filepath.Join(args[0], f))
		}
		_, err = fmt.Fprintf(a.out, "\nNext: ticketing plugin test %s\n", args[0])
		return err
	}
	return c
}

func (a *app) pluginBuild() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{Use: "build [DIR]", Short: "Build a plugin with its language's toolchain", Args: between(0, 1)}
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.RunE = func(c *cobra.Command, args []string) error {
		b, err := authoring.Build(c.Context(), dirOf(args))
		if err != nil {
			return a.toolError(err)
		}
		if asJSON {
			return a.json(b)
		}
		a.printBuildWarnings(b.Warnings)
		_, err = fmt.Fprintf(a.out, "%s: %d bytes\n%s\n", b.Path, b.Bytes, b.Digest)
		return err
	}
	return c
}

func (a *app) pluginPack() *cobra.Command {
	c := &cobra.Command{
		Use:   "pack DIR BUILT [FILE]",
		Short: "Embed a directory's manifest and golden tests in a module built with other tools",
		Args:  between(2, 3),
	}
	c.RunE = func(_ *cobra.Command, args []string) error {
		b, err := authoring.Pack(args[0], args[1], append(args, "")[2])
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(a.out, "%s: %d bytes\n%s\n", b.Path, b.Bytes, b.Digest)
		return err
	}
	return c
}

func dirOf(args []string) string {
	if len(args) == 0 {
		return "."
	}
	return args[0]
}

// printBuildWarnings keeps the line breaks of a compiler's output.
func (a *app) printBuildWarnings(warnings []string) {
	for _, warning := range warnings {
		fmt.Fprintln(a.err, "warning:", warning)
	}
}

// toolError prints a compiler's output verbatim, with its line breaks. It returns other errors unchanged.
func (a *app) toolError(err error) error {
	var tool *authoring.ToolError
	if !errors.As(err, &tool) {
		return err
	}
	fmt.Fprintln(a.err, "ticketing: "+tool.Error())
	return errReported
}

func (a *app) pluginTest() *cobra.Command {
	var asJSON, verbose bool
	var mistakes string
	var data authoring.Data
	c := &cobra.Command{
		Use:   "test [DIR|FILE]",
		Short: "Run a plugin's golden tests and evaluate it on labeled data",
		Args:  between(0, 1),
	}
	f := c.Flags()
	f.BoolVar(&asJSON, "json", false, "print JSON")
	f.BoolVarP(&verbose, "verbose", "v", false,
		"print the rule's log for every golden test, not only for failed tests")
	f.StringArrayVar(&data.Files, "data", nil, "CSV file with labeled examples; may be repeated")
	f.StringVar(&data.Text, "text", "CONTENT", "column that contains the text; HTML entities are decoded")
	f.StringVar(&data.Label, "label", "CLASS",
		"column that contains the label; 1, true, yes or spam means the text should be caught")
	meaningFlags(c, &data.Meaning)
	f.StringVar(&data.Author, "author", "",
		"column that contains the author (default: a different author for each row)")
	f.StringVar(&data.Config, "config", "",
		"config to test, as inline JSON or a file (default: config.json in the plugin's directory)")
	f.StringVar(&mistakes, "mistakes", "",
		"write all false positives and false negatives to this CSV file, with scores and labels; requires --data")
	c.RunE = func(c *cobra.Command, args []string) error {
		var labelled *authoring.Data
		if len(data.Files) > 0 {
			labelled = &data
			var p *progress
			data.Seen = func(done, rows int) {
				if p == nil {
					started := a.progress(int64(rows), "evaluating", "examples")
					p = &started
				}
				p.set(done)
				if done == rows {
					p.done()
				}
			}
		}
		if mistakes != "" && labelled == nil {
			return errors.New("--mistakes requires --data")
		}
		r, err := authoring.Test(c.Context(), dirOf(args), labelled)
		if !asJSON || err != nil {
			a.printBuildWarnings(r.Warnings)
		}
		if err != nil {
			return a.toolError(withMeaning(err))
		}
		if mistakes != "" {
			if err := writeMistakes(mistakes, r.Data.Mistakes); err != nil {
				return err
			}
		}
		if asJSON {
			err = a.json(r)
		} else {
			err = a.printTest(&r, verbose)
		}
		if err == nil && (r.Failed > 0 || (r.Data != nil && r.Data.Failed > 0)) {
			err = errReported
		}
		return err
	}
	return c
}

// writeMistakes writes the mistakes as CSV, replacing the file if it exists.
func writeMistakes(path string, all []authoring.Mistake) error {
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	return errors.Join(authoring.WriteMistakes(f, all), f.Close())
}

func (a *app) printTest(r *authoring.Report, verbose bool) error {
	if err := a.printCases(r.Golden, verbose); err != nil {
		return err
	}
	if err := a.printBudget(r.Budget); err != nil || r.Data == nil {
		return err
	}
	d := r.Data
	fmt.Fprintf(a.out, "\n%s, %d labeled bad; %s, %s, %s, %s\n",
		plural(d.Rows, "example"), d.Bad,
		plural(d.Caught, "true positive"), plural(d.Missed, "false negative"),
		plural(d.Wrong, "false positive"), plural(d.Passed, "true negative"))
	if d.LeftOut > 0 {
		fmt.Fprintf(a.out, "rows skipped for a missing text or label: %d\n", d.LeftOut)
	}
	fmt.Fprintln(a.out)
	shown := ratios(d.Caught, d.Wrong, d.Missed)
	for _, m := range []struct {
		name  string
		value float64
	}{{"precision", shown.Precision}, {"recall", shown.Recall}, {"F1", shown.F1}} {
		fmt.Fprintf(a.out, "%-9s  %s %s\n", m.name, bar(m.value), percent(m.value))
	}
	fmt.Fprintf(a.out, "\nper example: %d fuel (max %d), %v\n", d.Fuel, d.MaxFuel,
		d.Took.Round(100*time.Nanosecond))
	for _, list := range []struct {
		name  string
		texts []string
	}{{"false positive", d.WrongSamples}, {"false negative", d.MissedSamples}} {
		for _, t := range list.texts {
			fmt.Fprintf(a.out, "%s: %s\n", list.name, display.Printable(t))
		}
	}
	if d.Failed > 0 {
		_, err := fmt.Fprintf(a.out, "%s on %s, counted as caught (%s)\n", a.color(red, "the rule failed"),
			plural(d.Failed, "example"), display.Printable(strings.Join(d.Failures, "; ")))
		return err
	}
	return nil
}

// printCases prints a table of golden tests with their verdict, their fuel on a fresh and on a reused instance, and
// their time. It then prints the failures with their logs (all logs if verbose), and the undeclared fields that the
// rule tried to read.
func (a *app) printCases(cases []authoring.Case, verbose bool) error {
	if len(cases) == 0 {
		_, err := fmt.Fprintln(a.out, "no golden tests")
		return err
	}
	var rows [][]string
	failed := 0
	remembers := false
	for _, c := range cases {
		state := "ok"
		used := ""
		if !c.Passed {
			state = "FAIL"
			failed++
		}
		if c.Used > 0 {
			used = strconv.FormatUint(c.Used, 10)
		}
		rows = append(rows, []string{state, c.Name, verdict(&c.Outcome), strconv.FormatUint(c.Outcome.Fuel, 10), used,
			c.Took.Round(100 * time.Nanosecond).String()})
		remembers = remembers || c.Remembers
	}
	head := []string{"", "GOLDEN TEST", "VERDICT", "FIRST-CALL COST", "REPEAT COST", "TIME"}
	if err := a.table(head, rows); err != nil {
		return err
	}
	fmt.Fprintln(a.out, "costs are in fuel, which counts the instructions that the rule runs")
	for i := range cases {
		a.printCase(&cases[i], verbose)
	}
	if remembers {
		fmt.Fprintln(a.out, "\nthe rule's result depends on earlier calls, for example through a global variable "+
			"or, in Go, map iteration order; use the host's counters and values to keep state")
	}
	if note := authoring.UndeclaredFields(cases); note != "" {
		fmt.Fprintln(a.out, "\n"+note)
	}
	sum := a.color(green, fmt.Sprintf("%d passed", len(cases)-failed))
	if failed > 0 {
		sum += ", " + a.color(red, fmt.Sprintf("%d failed", failed))
	}
	_, err := fmt.Fprintln(unescaped(a.out), "\n"+sum)
	return err
}

// printCase prints why a golden test failed, and what the rule logged in it.
func (a *app) printCase(c *authoring.Case, verbose bool) {
	if c.Passed && (!verbose || len(c.Log) == 0) {
		return
	}
	name := display.Printable(c.Name)
	if !c.Passed {
		name = a.color(red, name)
	}
	fmt.Fprintln(unescaped(a.out), "\n"+name)
	if !c.Passed {
		fmt.Fprintf(a.out, "  want %s\n  got  %s\n", display.Printable(c.Want), display.Printable(c.Got))
	}
	if c.Place != "" {
		fmt.Fprintf(a.out, "  in   %s\n", display.Printable(c.Place))
	}
	for _, l := range c.Log {
		fmt.Fprintf(a.out, "  log  %s: %s\n", l.Level, display.Printable(l.Text))
	}
	if len(c.Log) == 0 && c.Outcome.Failure == "trap: unreachable" {
		fmt.Fprintln(a.out,
			"  the rule aborted without a message; a Rust or Zig panic does this unless its handler calls the log "+
				"import")
	}
}

// verdict returns a short description of an outcome.
func verdict(o *domain.RuleOutcome) string {
	switch {
	case o.Failure != "":
		return "failed: " + o.Failure
	case o.Abstain:
		return "abstains"
	}
	text := o.Action.String()
	if o.Score > 0 {
		text += " " + strconv.Itoa(int(o.Score))
	}
	if len(o.Labels) > 0 {
		text += " (" + strings.Join(o.Labels, ", ") + ")"
	}
	if o.Effects == nil {
		return text
	}

	if len(o.Effects.Messages) > 0 {
		text += ", tells the author"
	}
	for _, l := range o.Effects.Labels {
		text += fmt.Sprintf(", labels the author %s for %s", l.Name, plural(l.Days, "day"))
	}
	return text
}

func (a *app) pluginInspect() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use: "inspect FILE",
		Short: "Show a module's details and check whether a server would " +
			"accept it",
		Args: between(1, 1),
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.RunE = func(c *cobra.Command, args []string) error {
		in, err := authoring.Inspect(c.Context(), args[0])
		if err != nil {
			return err
		}
		if asJSON {
			err = a.json(in)
		} else {
			err = a.printInspection(&in)
		}
		if err == nil && (!in.Admitted || in.Failed > 0) {
			err = errReported
		}
		return err
	}
	return c
}

func (a *app) printInspection(in *authoring.Inspection) error {
	state := a.color(green, "admitted")
	if !in.Admitted {
		state = a.color(red, "refused") + ": " + display.Printable(in.Refusal)
	}
	fmt.Fprintf(unescaped(a.out), "%s: %s\n\n", display.Printable(in.Path), state)
	if in.Large != "" {
		fmt.Fprintf(unescaped(a.out), "%s: %s\n\n", a.color(red, "too large for most servers"),
			display.Printable(in.Large))
	}
	rows := [][]string{{"digest", in.Digest.String()}, {"bytes", strconv.Itoa(in.Bytes)},
		{"functions", strconv.Itoa(in.Functions)}, {"memory", fmt.Sprintf("%s of 64 KiB", plural(in.Memory, "page"))}}
	if m := in.Manifest; m != nil {
		rows = append(rows, []string{"name", m.Name + " " + m.Version}, []string{"description", m.Description},
			[]string{"ABI", m.ABI}, []string{"fields", strings.Join(m.Fields, " ")},
			[]string{"capabilities", strings.Join(m.Capabilities, " ")})
	}
	rows = append(rows, []string{"needs", strings.Join(in.Needs, " ")}, []string{"imports", imports(in.Imports)},
		[]string{"exports", strings.Join(in.Exports, " ")})
	if l := in.Limits; l != nil {
		rows = append(rows, []string{"limits", limitsText(*l)})
	}
	if err := a.table(nil, rows); err != nil {
		return err
	}
	if err := a.printGaps(in.Gaps); err != nil || len(in.Golden) == 0 {
		return err
	}
	fmt.Fprintln(a.out)
	return a.printCases(in.Golden, false)
}

// imports formats imports as a space-separated list of module.name.
func imports(list []authoring.Import) string {
	var names []string
	for _, i := range list {
		names = append(names, i.Module+"."+i.Name)
	}
	return strings.Join(names, " ")
}
