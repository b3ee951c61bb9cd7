package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"ticketing/client"
)

func (a *app) sessionKey() *cobra.Command {
	return group("session-key", "Manage the key that signs sessions", a.sessionKeyRotate())
}

func (a *app) sessionKeyRotate() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use: "rotate",
		Short: "Rotate the session signing key; existing tokens remain valid until " +
			"they expire",
		Args: between(0, 0),
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return withServer(c, func(c *cobra.Command, api *client.Client, _ []string) error {
		kid, err := api.RotateKeys(c.Context())
		if err != nil {
			return err
		}
		if asJSON {
			return a.json(map[string]any{"kid": kid})
		}
		_, err = fmt.Fprintf(a.out, "the new signing key is %s\n", kid)
		return err
	})
}
