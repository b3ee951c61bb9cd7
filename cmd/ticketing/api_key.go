package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
)

func (a *app) apiKey() *cobra.Command {
	return group("api-key", "Manage the API keys of bots and integrations",
		inSpace(a.keyCreate()), inSpace(a.keyList()), a.keyRotate(), a.keyAdopt(), a.keyDelete())
}

func (a *app) keyCreate() *cobra.Command {
	var scopes []string
	var life time.Duration
	c := a.pluginCommand("create NAME --scope S",
		"Create an API key and print it (it is shown only once)", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if len(scopes) == 0 {
				return errors.New("a scope is required: --scope " + strings.Join(domain.AllScopes(), "|"))
			}
			n := client.NewKey{Name: args[0], Scopes: scopes}
			if life != 0 {
				n.ExpiresAt = time.Now().Add(life).UTC().Truncate(time.Second)
			}
			k, err := api.CreateKey(ctx, n)
			if err != nil {
				return err
			}
			return a.printKey(&k, asJSON)
		})
	c.Flags().StringSliceVar(&scopes, "scope", nil, "permissions of the key: "+strings.Join(domain.AllScopes(), ", "))
	c.Flags().DurationVar(&life, "expires", 0, "lifetime of the key, such as 720h; 0 means it never expires")
	return c
}

// printKey prints only the API key's secret, so that a script can capture it, or the whole key as JSON.
func (a *app) printKey(k *client.Key, asJSON bool) error {
	if asJSON {
		return a.json(k)
	}
	_, err := fmt.Fprintln(a.out, k.Key)
	return err
}

func (a *app) keyList() *cobra.Command {
	return a.pluginCommand("list", "List API keys", between(0, 0),
		func(ctx context.Context, api *client.Client, _ []string, asJSON bool) error {
			keys, err := api.APIKeys(ctx)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(keys)
			}
			rows := make([][]string, len(keys))
			for i, k := range keys {
				rows[i] = []string{k.ID.String(), k.Name, k.Start + "…", strings.Join(k.Scopes, ","),
					timeOrNever(k.UsedAt),
					timeOrNever(k.ExpiresAt), cmp.Or(k.Space, "-"), keyState(&k)}
			}
			return a.table([]string{"ID", "NAME", "KEY", "SCOPES", "LAST USED", "EXPIRES", "SPACE", "PAUSED"}, rows)
		})
}

// keyState says whether a key is paused, or when it will be.
func keyState(k *client.Key) string {
	switch {
	case k.Paused:
		return "yes"
	case !k.PausesAt.IsZero():
		return "from " + short(k.PausesAt)
	}
	return "no"
}

// timeOrNever formats a time, or returns "never" for the zero time.
func timeOrNever(t time.Time) string {
	if t.IsZero() {
		return "never"
	}
	return short(t)
}

func (a *app) keyRotate() *cobra.Command {
	var overlap time.Duration
	c := a.pluginCommand("rotate ID", "Rotate an API key and print the new one", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			id, err := keyID(args[0])
			if err != nil {
				return err
			}
			k, err := api.RotateKey(ctx, id, overlap)
			if err != nil {
				return err
			}
			return a.printKey(&k, asJSON)
		})
	c.Flags().DurationVar(&overlap, "overlap", 24*time.Hour, "how long the old key remains valid")
	return c
}

func (a *app) keyAdopt() *cobra.Command {
	return a.pluginCommand("adopt ID", "Become the holder of an API key, which resumes a paused one", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			id, err := keyID(args[0])
			if err != nil {
				return err
			}
			if err := api.AdoptCredential(ctx, id); err != nil {
				return err
			}

			if asJSON {
				return a.json(map[string]any{"adopted": id})
			}
			_, err = fmt.Fprintf(a.out, "adopted %s\n", id)
			return err
		})
}

func (a *app) keyDelete() *cobra.Command {
	return a.pluginCommand("delete ID",
		"Revoke an API key (takes effect on all nodes within five seconds)", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			id, err := keyID(args[0])
			if err != nil {
				return err
			}
			if err := api.EndKey(ctx, id); err != nil {
				return err
			}
			if asJSON {
				return a.json(map[string]any{"ended": id})
			}
			_, err = fmt.Fprintf(a.out, "revoked %s\n", id)
			return err
		})
}

func keyID(text string) (domain.ID, error) {
	id, err := domain.ParseID(text)
	if err != nil {
		return id, fmt.Errorf("%q is not an API key ID; see ticketing api-key list", text)
	}
	return id, nil
}
