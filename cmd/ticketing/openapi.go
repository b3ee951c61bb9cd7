package main

import (
	"github.com/spf13/cobra"

	"ticketing/gateway"
)

// openapi prints the document that a server serves at /openapi.json, for example to generate a client.
func (a *app) openapi() *cobra.Command {
	return &cobra.Command{
		Use:   "openapi",
		Short: "Print the OpenAPI 3.1 description of the HTTP API as JSON",
		Args:  between(0, 0),
		RunE: func(*cobra.Command, []string) error {
			d, err := gateway.OpenAPI()
			if err != nil {
				return err
			}
			_, err = a.out.Write(append(d, '\n'))
			return err
		},
	}
}
