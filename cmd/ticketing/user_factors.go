package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/setup"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway"
)

func (a *app) userResetFactors() *cobra.Command {
	c := &cobra.Command{
		Use:   "reset-factors EMAIL|ID",
		Args:  between(1, 1),
		Short: "Turn off another user's two-factor authentication and sign them out",
	}
	return withServer(c, func(c *cobra.Command, server *client.Client, args []string) error {
		id, err := findUser(c.Context(), server, args[0])
		if err != nil {
			return err
		}
		if err := server.ResetFactors(c.Context(), id); err != nil {
			return err
		}
		_, err = fmt.Fprintf(a.out, "removed the second factors of %s and ended their sessions\n", args[0])
		return err
	})
}

// findUser resolves an ID or an exact email address.
func findUser(ctx context.Context, c *client.Client, name string) (domain.ID, error) {
	if id, err := domain.ParseID(name); err == nil {
		return id, nil
	}
	email, err := gateway.NormalizeEmail(name)
	if err != nil {
		return domain.ID{}, fmt.Errorf("%q is neither an email address nor a user ID", name)
	}
	for page := (client.Page{}); ; {
		found, err := c.People(ctx, client.PeopleFilter{Text: email}, page)
		if err != nil {
			return domain.ID{}, err
		}
		for _, p := range found.Items {
			if p.Email == email {
				return p.ID, nil
			}
		}
		if page.Cursor = found.Next; page.Cursor == "" {
			return domain.ID{}, fmt.Errorf("no account has the email address %s", email)
		}
	}
}

// rescueOptions are the flags of user rescue.
type rescueOptions struct {
	file, email            string
	newPassword, fromStdin bool
}

func (a *app) userRescue() *cobra.Command {
	var o rescueOptions
	c := &cobra.Command{
		Use:   "rescue --email E",
		Args:  between(0, 0),
		Short: "Remove an account's second factors, or set its password, while the server is stopped",
	}
	f := c.Flags()
	f.String("data", config.Default().Data, "the node's data directory")
	f.StringVar(&o.file, "config", "", "YAML config file")
	f.StringVar(&o.email, "email", "", "email address of the account")
	f.BoolVar(&o.newPassword, "new-password", false, "also set a new password, which is prompted for")
	f.BoolVar(&o.fromStdin, "password-stdin", false, "also set a new password, which is read from standard input")
	c.RunE = func(c *cobra.Command, _ []string) error {
		cfg, err := a.findConfig(o.file, c.Flags()).load(c.Flags())
		if err != nil {
			return err
		}
		return setup.AsService(cfg.Data, func() error { return a.rescueUser(c.Context(), cfg, o) })
	}
	return c
}

func (a *app) rescueUser(ctx context.Context, cfg config.Config, o rescueOptions) (err error) {
	if _, err := gateway.NormalizeEmail(o.email); err != nil {
		return err
	}
	if _, err := os.Stat(cfg.Data); err != nil {
		return fmt.Errorf("data: directory %s does not exist", cfg.Data)
	}
	password := ""
	if o.newPassword || o.fromStdin {
		if password, err = a.readNewSecret(secretPassword(), o.fromStdin); err != nil {
			return err
		}
	}
	n, err := a.openOffline(ctx, cfg)
	if err != nil {
		return err
	}
	r, err := n.Rescue(ctx, o.email, password)
	if r.PasswordSet {
		fmt.Fprintf(a.out, "set a new password for %s\n", r.User.Email)
	}
	if r.FactorsReset {
		fmt.Fprintf(a.out, "removed the second factors of %s\n", r.User.Email)
	}
	return errors.Join(err, n.Close(ctx))
}
