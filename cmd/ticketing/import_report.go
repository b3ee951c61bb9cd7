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
		return errPartly(fmt.Sprintf("%d rows are imported only in part", s.Partial))
	case s.Bad == 0:
		return nil
	case s.Done() == 0:
		return fmt.Errorf("nothing could be imported: %d bad rows", s.Bad)
	}
	return errPartly(fmt.Sprintf("%d rows are not imported", s.Bad))
}

func (a *app) printImport(s *upload.Summary) {
	for _, f := range s.Faults {
		more := ""
		if f.Lost > 0 {
			more = fmt.Sprintf(" With it %d rows are lost that belong to it.", f.Lost)
		}
		fmt.Fprintf(a.err, "%s:%d: %s%s\n", f.File, f.Line, printable(f.Error), more)
	}
	for _, what := range slices.Sorted(maps.Keys(s.Skipped)) {
		fmt.Fprintf(a.err, "left out: %s (%d)\n", printable(what), s.Skipped[what])
	}
	if s.Alone > 0 {
		fmt.Fprintf(a.err, "%d answers stand below their post, for what they answered is missing\n", s.Alone)
	}
	if n := s.Posts.Changed + s.Comments.Changed; n > 0 {
		fmt.Fprintf(a.err, "%d of those that were there are as the file has them by now\n", n)
	}
	rate := float64(s.Done()) / max(s.Seconds, 0.001)
	fmt.Fprintf(a.out,
		"%d new: %d users, %d posts, %d comments; %d were there already; %d bad rows; %.1f s, %.0f rows/s\n", s.Fresh(),
		s.Users.New, s.Posts.New, s.Comments.New, s.Done()-s.Fresh(), s.Bad, s.Seconds, rate)
}
