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
	c := &cobra.Command{
		Use:   "letters",
		Short: "List dead letters (events that a service failed to process)",
		Args:  between(0, 0),
		Long: `List dead letters. When a service fails to process an event three times, it stores the event as a
dead letter and continues with the next one, so the event has not taken effect. After you fix the
cause, retry it with "ticketing cluster redeliver".`,
	}
	r.flags(c)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.Flags().IntVar(&limit, "limit", maxLines, "maximum number of dead letters to list, oldest first, up to 100")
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
	c := &cobra.Command{
		Use:   "redeliver LETTER...",
		Short: "Retry dead letters after the cause is fixed",
		Args:  between(1, -1),
		Long: `Retry dead letters after the cause is fixed. Redelivery is idempotent: an event takes effect only
once, no matter how often it is delivered. An event that fails again remains a dead letter.`,
	}
	r.flags(c)
	c.RunE = func(c *cobra.Command, args []string) error {
		ids := make([]domain.LetterID, len(args))
		for i, arg := range args {
			if err := ids[i].UnmarshalText([]byte(arg)); err != nil {
				return fmt.Errorf("%q is not a dead letter ID; see ticketing cluster letters", arg)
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
			fmt.Fprintf(a.out, "delivered %v\n", id)
		}
		return errors.Join(failed...)
	}
	return c
}
