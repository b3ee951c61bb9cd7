package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
)

func (a *app) clusterRetry() *cobra.Command {
	c := &cobra.Command{
		Use:   "retry JOB",
		Short: "Continue a background job that was stopped",
		Args:  between(1, 1),
		Long: `Continue a background job that was stopped because it was interrupted three times without progress.
"ticketing cluster status" lists such jobs with the cause. Fix that first, for example by giving the
nodes more memory.`,
	}
	return withServer(c, func(c *cobra.Command, api *client.Client, args []string) error {
		err := api.RetryJob(c.Context(), args[0])
		if err == nil {
			_, err = fmt.Fprintf(a.out, "%s will continue\n", display.Printable(args[0]))
		}
		return err
	})
}
