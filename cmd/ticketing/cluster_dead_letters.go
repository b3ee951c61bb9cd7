package main

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"ticketing/domain"
)

func (a *app) clusterLetters() *cobra.Command {
	var r remote
	var asJSON bool
	var limit int
	c := &cobra.Command{Use: "letters", Short: "Show the events that services could not take", Args: between(0, 0),
		Long: `A service that fails on an event three times puts it aside and goes on; what should have come of the
event has not. When the cause is gone, redeliver makes up for it.`}
	r.flags(c)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.Flags().IntVar(&limit, "limit", maxLines, "how many of the oldest, at most 100")
	c.RunE = func(c *cobra.Command, _ []string) error {
		if err := checkLimit(limit); err != nil {
			return err
		}
		api, err := r.connectToRead(c.Context())
		if err != nil {
			return err
		}
		letters, err := api.DeadLetters(c.Context(), limit)
		if err != nil {
			return err
		}
		if asJSON {
			return a.json(letters)
		}
		var rows [][]string
		for _, l := range letters {
			rows = append(rows, []string{l.ID.String(), short(l.ParkedAt), l.Event, l.Subject.String(), l.Error})
		}
		return a.table([]string{"LETTER", "TIME", "EVENT", "SUBJECT", "ERROR"}, rows)
	}
	return c
}

func (a *app) clusterRedeliver() *cobra.Command {
	var r remote
	c := &cobra.Command{Use: "redeliver LETTER...", Short: "Let services take events once more, after the cause is gone",
		Args: between(1, -1), Long: "Every event has its effects once, however often it is delivered. One that still " +
			"cannot be taken stays among the letters."}
	r.flags(c)
	c.RunE = func(c *cobra.Command, args []string) error {
		ids := make([]domain.LetterID, len(args))
		for i, arg := range args {
			if err := ids[i].UnmarshalText([]byte(arg)); err != nil {
				return fmt.Errorf("%q is no letter; cluster letters names them", arg)
			}
		}
		api, err := r.connect(c.Context())
		if err != nil {
			return err
		}
		var failed []error
		for _, id := range ids {
			if err := api.Redeliver(c.Context(), id); err != nil {
				failed = append(failed, fmt.Errorf("%v: %w", id, err))
				continue
			}
			fmt.Fprintf(a.out, "%v is delivered\n", id)
		}
		return errors.Join(failed...)
	}
	return c
}
