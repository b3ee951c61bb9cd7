package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/setup"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/node"
)

func (a *app) user() *cobra.Command {
	return group("user", "Create accounts and restore access to them", a.userCreate(), a.userResetFactors(),
		a.userRescue())
}

// userOptions are the flags of user create.
type userOptions struct {
	file, email, name, role string
	fromStdin, json         bool
}

func (a *app) userCreate() *cobra.Command {
	var o userOptions
	c := &cobra.Command{
		Use:   "create --email E --name N",
		Short: "Create an account while the server is stopped",
		Args:  between(0, 0),
	}
	f := c.Flags()
	f.String("data", config.Default().Data, "the node's data directory")
	f.StringVar(&o.file, "config", "", "YAML config file")
	f.StringVar(&o.email, "email", "", "email address")
	f.StringVar(&o.name, "name", "", "display name")
	f.StringVar(&o.role, "role", "", "moderator or operator (default: a regular user)")
	f.BoolVar(&o.fromStdin, "password-stdin", false, "read the password from standard input")
	f.BoolVar(&o.json, "json", false, "print JSON")
	c.RunE = func(c *cobra.Command, _ []string) error {
		cfg, err := a.findConfig(o.file, c.Flags()).load(c.Flags())
		if err != nil {
			return err
		}
		return setup.AsService(cfg.Data, func() error { return a.createUser(c.Context(), cfg, o) })
	}
	return c
}

func (a *app) createUser(ctx context.Context, cfg config.Config, o userOptions) error {
	// Validate all input before opening the data directory.
	roles, err := o.check()
	if err != nil {
		return err
	}
	if _, err := os.Stat(cfg.Data); err != nil {
		return fmt.Errorf("data: directory %s does not exist; start the server once with --dev to create it", cfg.Data)
	}
	password, err := a.readNewSecret(secretPassword(), o.fromStdin)
	if err != nil {
		return err
	}
	n, err := a.openOffline(ctx, cfg)
	if err != nil {
		return err
	}
	u, err := n.CreateUser(ctx, o.email, o.name, password, roles)
	if err == nil && roles.Has(domain.RoleOperator) {
		err = n.OperatorExists(ctx)
	}
	if err = errors.Join(err, n.Close(ctx)); err != nil {
		return err
	}
	if o.json {
		return a.json(map[string]any{
			"id":        u.ID,
			"email":     u.Email,
			"name":      u.Name,
			"roles":     u.Roles.Names(),
			"createdAt": u.CreatedAt,
		})
	}
	_, err = fmt.Fprintf(a.out, "created %s (%s), %s\n", u.Email, strings.Join(u.Roles.Names(), ", "), u.ID)
	return err
}

// openOffline opens a stopped node's data directory without serving requests.
func (a *app) openOffline(ctx context.Context, cfg config.Config) (*node.Node, error) {
	// Do not create the configured operator as a side effect.
	cfg.OperatorEmail = ""
	cfg.OperatorPassword = ""
	cfg.Log = "error"
	if len(cfg.Hosts) == 0 {
		cfg.Hosts = []string{"localhost"} // a node requires a host name, even if it serves nothing
	}
	n, err := node.Open(ctx, cfg, a.nodeOptions(cfg))
	if err != nil {
		return nil, fmt.Errorf("%w (if a server is using this data directory, stop it first or use its API)", err)
	}
	return n, nil
}

// check validates the flags, and returns the roles.
func (o userOptions) check() (domain.Roles, error) {
	if _, err := gateway.NormalizeEmail(o.email); err != nil {
		return 0, err
	}
	if err := domain.CheckName(o.name); err != nil {
		return 0, err
	}
	if o.role == "" {
		return domain.RoleUser, nil
	}
	return domain.ParseRoles([]string{o.role})
}
