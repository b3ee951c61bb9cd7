package main

import (
	"fmt"
	"maps"
	"slices"

	"ticketing/internal/importer/upload"
)

// report prints what an import did. It fails if rows were left out that should have gone in.
func (a *app) report(s upload.Summary, asJSON bool) error {
	if asJSON {
		if err := a.json(s); err != nil {
			return err
		}
	} else {
		a.printImport(&s)
	}
	switch {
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
	for _, f := range s.Faults {
		more := ""
		if f.Lost > 0 {
			more = fmt.Sprintf(" This also skips %s.", plural(f.Lost, "dependent row"))
		}
		fmt.Fprintf(a.err, "%s:%d: %s%s\n", f.File, f.Line, printable(f.Error), more)
	}
	for _, what := range slices.Sorted(maps.Keys(s.Skipped)) {
		fmt.Fprintf(a.err, "skipped: %s (%d)\n", printable(what), s.Skipped[what])
	}
	if s.Alone > 0 {
		fmt.Fprintf(a.err, "%s attached directly to the post because the parent comment is missing\n",
			plural(s.Alone, "comment"))
	}
	if n := s.Posts.Changed + s.Comments.Changed; n > 0 {
		fmt.Fprintf(a.err, "%s updated to match the file\n", plural(n, "existing item"))
	}
	rate := float64(s.Done()) / max(s.Seconds, 0.001)
	fmt.Fprintf(a.out,
		"%d new: %s, %s, %s; %d already imported; %s; %.1f s, %.0f rows/s\n", s.Fresh(),
		plural(s.Users.New, "user"), plural(s.Posts.New, "post"), plural(s.Comments.New, "comment"),
		s.Done()-s.Fresh(), plural(s.Bad, "invalid row"), s.Seconds, rate)
}
