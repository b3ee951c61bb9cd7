package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
)

func (a *app) space() *cobra.Command {
	return group("space", "Manage spaces and their members", a.spaceCreate(), a.spaceList(), a.spaceSet(),
		a.spaceMembers(), a.spaceAdd(), a.spaceRemove())
}

// inSpace lets commands be about a space's rules or keys in the place of the server's.
func inSpace(c *cobra.Command) *cobra.Command {
	c.Flags().String("space", "", "the slug of the space that it is for; without it, the server or the key's space")
	return c
}

func (a *app) spaceCreate() *cobra.Command {
	return a.pluginCommand("create SLUG [NAME]", "Make a space, private to its members", between(1, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			s, err := api.CreateSpace(ctx, args[0], args[len(args)-1])
			return a.printSpace(s, err, asJSON)
		})
}

func (a *app) printSpace(s client.Space, err error, asJSON bool) error {
	switch {
	case err != nil:
		return err
	case asJSON:
		return a.json(s)
	}
	return a.spaceTable(s)
}

func (a *app) spaceTable(all ...client.Space) error {
	rows := make([][]string, len(all))
	for i, s := range all {
		readers, kept, limit := "members", "for good", "any"
		if s.Public {
			readers = "everybody"
		}
		if s.RetentionDays > 0 {
			kept = strconv.Itoa(s.RetentionDays) + " d"
		}
		if s.TextsPerMinute > 0 {
			limit = strconv.Itoa(s.TextsPerMinute)
		}
		rows[i] = []string{s.Slug, s.Name, readers, kept, limit, cmp.Or(strings.Join(s.Without, ","), "-")}
	}
	return a.table([]string{"SLUG", "NAME", "READERS", "TEXTS KEPT", "TEXTS A MINUTE", "WITHOUT"}, rows)
}

func (a *app) spaceList() *cobra.Command {
	return a.pluginCommand("list", "List the spaces", between(0, 0),
		func(ctx context.Context, api *client.Client, _ []string, asJSON bool) error {
			switch all, err := api.Spaces(ctx); {
			case err != nil:
				return err
			case asJSON:
				return a.json(all)
			default:
				return a.spaceTable(all...)
			}
		})
}

func (a *app) spaceSet() (c *cobra.Command) {
	var s domain.Space
	c = a.pluginCommand("set SLUG", "Change what the flags name of a space", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			to := domain.SpaceChange{Name: ifGiven(c, "name", &s.Name), Link: ifGiven(c, "link", &s.Link),
				Public: ifGiven(c, "public", &s.Public), RetentionDays: ifGiven(c, "retention-days", &s.RetentionDays),
				TextsPerMinute: ifGiven(c, "texts-per-minute", &s.TextsPerMinute),
				FuelPerSecond:  ifGiven(c, "fuel-per-second", &s.FuelPerSecond), Without: ifGiven(c, "without", &s.Without)}
			if to == (domain.SpaceChange{}) {
				return errors.New("say what changes, such as --public or --retention-days 30")
			}
			changed, err := api.ChangeSpace(ctx, args[0], to)
			return a.printSpace(changed, err, asJSON)
		})
	f := c.Flags()
	f.StringVar(&s.Name, "name", "", "what people call it")
	f.StringVar(&s.Link, "link", "", "the address of its site")
	f.BoolVar(&s.Public, "public", false, "everybody reads and takes part; --public=false: its members alone")
	f.IntVar(&s.RetentionDays, "retention-days", 0, "how long texts of other systems are kept; 0: for good")
	f.IntVar(&s.TextsPerMinute, "texts-per-minute", 0, "how many new texts each node takes; 0: any number")
	f.Int64Var(&s.FuelPerSecond, "fuel-per-second", 0, "what its own rules may use; 0: the usual share")
	f.StringSliceVar(&s.Without, "without", nil, "rules of the server that do not judge in it; --without= for none")
	return c
}

// ifGiven returns the value of a flag, nil if nobody gave it.
func ifGiven[T any](c *cobra.Command, flag string, value *T) *T {
	if !c.Flags().Changed(flag) {
		return nil
	}
	return value
}

func (a *app) spaceMembers() *cobra.Command {
	return a.pluginCommand("members SLUG", "List who is in a space", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			all := []client.SpaceMember{}
			for page := (client.Page{Limit: domain.MaxLimit}); ; {
				found, err := api.SpaceMembers(ctx, args[0], page)
				if err != nil {
					return err
				}
				if all, page.Cursor = append(all, found.Items...), found.Next; found.Next == "" {
					return a.printSpaceMembers(all, asJSON)
				}
			}
		})
}

func (a *app) printSpaceMembers(all []client.SpaceMember, asJSON bool) error {
	if asJSON {
		return a.json(all)
	}
	rows := make([][]string, len(all))
	for i, m := range all {
		rows[i] = []string{m.ID.String(), m.Name, m.Role, short(m.Since)}
	}
	return a.table([]string{"ID", "NAME", "ROLE", "SINCE"}, rows)
}

func (a *app) spaceAdd() *cobra.Command {
	var who client.NewSpaceMember
	c := a.pluginCommand("add SLUG EMAIL|ID", "Let an account into a space, or give it another role there", between(2, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) (err error) {
			if who.ID, err = domain.ParseID(args[1]); err != nil {
				who.Email = args[1]
			}
			m, err := api.SetSpaceMember(ctx, args[0], who)
			if err != nil {
				return err
			}
			return a.printSpaceMembers([]client.SpaceMember{m}, asJSON)
		})
	c.Flags().StringVar(&who.Role, "role", "member", "member, moderator or operator")
	return c
}

func (a *app) spaceRemove() *cobra.Command {
	return a.pluginCommand("remove SLUG ID", "Take somebody out of a space", between(2, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			id, err := domain.ParseID(args[1])
			if err != nil {
				return fmt.Errorf("%q is not the id of an account; ticketing space members %s shows them", args[1], args[0])
			}
			if err := api.RemoveSpaceMember(ctx, args[0], id); err != nil {
				return err
			}
			if asJSON {
				return a.json(map[string]any{"removed": id})
			}
			_, err = fmt.Fprintf(a.out, "%s is no member of %s\n", id, args[0])
			return err
		})
}
