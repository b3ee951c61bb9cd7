package main

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"ticketing/cmd/ticketing/display"
	"ticketing/internal/importer/upload"
)

// report prints an import's summary. It returns an error if rows could not be imported.
func (a *app) report(s upload.Summary, asJSON bool) error {
	if asJSON {
		if err := a.json(s); err != nil {
			return err
		}
	} else {
		a.printImport(&s)
	}
	return importError(&s)
}

// importError returns the error that gives an import its exit status, or nil.
func importError(s *upload.Summary) error {
	switch {
	case s.DryRun && s.Bad+s.Partial > 0:
		return errPartly(fmt.Sprintf("%s would be missing or incomplete", plural(s.Bad+s.Partial, "row")))
	case s.Bad == 0 && s.Partial > 0:
		return errPartly(fmt.Sprintf("%s only partially imported", plural(s.Partial, "row")))
	case s.Bad == 0:
		return nil
	case s.Done() == 0:
		return fmt.Errorf("nothing was imported: %s", plural(s.Bad, "invalid row"))
	}
	return errPartly(fmt.Sprintf("%s not imported", plural(s.Bad, "row")))
}

func (a *app) printImport(s *upload.Summary) {
	for _, m := range s.Mappings {
		if s.DryRun {
			printMapping(a.out, &m)
		} else if m.Columns != nil {
			printMapping(a.err, &m)
		}
	}
	for _, f := range s.Faults {
		more := ""
		if f.Lost > 0 {
			more = fmt.Sprintf(" This also skips %s.", plural(f.Lost, "dependent row"))
		}
		fmt.Fprintf(a.err, "%s:%d: %s%s\n", f.File, f.Line, display.Printable(f.Error), more)
	}
	if s.Unlisted > 0 {
		fmt.Fprintf(a.err, "%s not listed\n", plural(s.Unlisted, "further error"))
	}
	for _, what := range slices.Sorted(maps.Keys(s.Skipped)) {
		fmt.Fprintf(a.err, "skipped: %s (%d)\n", display.Printable(what), s.Skipped[what])
	}
	if s.Alone > 0 {
		fmt.Fprintf(a.err, "%s attached directly to the post because the parent comment is missing\n",
			plural(s.Alone, "comment"))
	}
	if s.Placeholders > 0 {
		fmt.Fprintf(a.err, "placeholders: %s without text, kept as deleted so that replies have a parent\n",
			plural(s.Placeholders, "comment"))
	}
	if len(s.NewCategories) > 0 {
		fmt.Fprintf(a.out, "New categories: “%s”\n", display.Printable(strings.Join(s.NewCategories, "”, “")))
	}
	a.printPages(s)
	if n := s.Posts.Changed + s.Comments.Changed; n > 0 {
		fmt.Fprintf(a.err, "%s updated to match the file\n", plural(n, "existing item"))
	}
	if s.DryRun {
		a.printDryRun(s)
		return
	}
	rate := float64(s.Done()) / max(s.Seconds, 0.001)
	fmt.Fprintf(a.out,
		"%d new: %s, %s, %s; %d already imported; %s; %.1f s, %.0f rows/s\n", s.Fresh(),
		plural(s.Users.New, "user"), plural(s.Posts.New, "post"), plural(s.Comments.New, "comment"),
		s.Done()-s.Fresh(), plural(s.Bad, "invalid row"), s.Seconds, rate)
	if !s.Import.IsZero() {
		fmt.Fprintf(a.out, "To undo: ticketing import undo %s\n", s.Import)
	}
}

func printMapping(w io.Writer, m *upload.FileMapping) {
	fmt.Fprintf(w, "Column mapping of %s:\n", display.Printable(m.File))
	for _, f := range m.Fields {
		fmt.Fprintf(w, "  %-8s  %s\n", f.Field, display.Printable(cmp.Or(f.Column, "(none)")))
	}
	if len(m.Ignored) > 0 {
		fmt.Fprintf(w, "Ignored columns: %s\n", display.Printable(strings.Join(m.Ignored, ", ")))
	}
	if m.TextFormat != "" {
		fmt.Fprintf(w, "Text format: %s\n", m.TextFormat)
	}
	if m.DateOrder != "" {
		fmt.Fprintf(w, "Date order: %s\n", m.DateOrder)
	}
	if m.LikeForum {
		fmt.Fprintln(w, "warning: every row becomes a comment below an empty topic. To make the first row of each "+
			"topic its opening post, use ticketing import forum-csv.")
	}
}

func (a *app) printDryRun(s *upload.Summary) {
	fmt.Fprintln(a.out, "\nComments by status:")
	for _, status := range []string{"approved", "held", "rejected", "deleted", "unmoderated"} {
		if n := s.Statuses[status]; n > 0 || status != "unmoderated" {
			fmt.Fprintf(a.out, "  %-11s  %d\n", status, n)
		}
	}
	if len(s.Samples) > 0 {
		fmt.Fprintln(a.out, "\nSample comments:")
	}
	for _, c := range s.Samples {
		date := "no date"
		place := "in"
		if !c.Date.IsZero() {
			date = c.Date.UTC().Format("2006-01-02 15:04")
		}
		if c.Reply {
			place = "reply in"
		}
		fmt.Fprintf(a.out, "  line %d: %s, %s, %s, %s “%s”\n    %s\n", c.Line, c.Status, date,
			display.Printable(cmp.Or(c.Author, "no author")), place, display.Printable(c.Thread),
			display.Printable(cmp.Or(c.Text, "(no text)")))
	}
	fmt.Fprintf(a.out, "\nDry run: nothing was changed. %d new: %s, %s, %s; %d already imported; %s\n", s.Fresh(),
		plural(s.Users.New, "user"), plural(s.Posts.New, "post"), plural(s.Comments.New, "comment"),
		s.Done()-s.Fresh(), plural(s.Bad, "invalid row"))
}
