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
	return group("space", "Manage spaces (tenants) and their members", a.spaceCreate(), a.spaceList(), a.spaceSet(),
		a.spacePreset(), a.spaceMembers(), a.spaceAdd(), a.spaceRemove(), a.spaceDelete())
}

// inSpace adds the --space flag, which makes a command act on a space's rules or API keys instead of the server's.
func inSpace(c *cobra.Command) *cobra.Command {
	c.Flags().String("space", "", "slug of the space to act on (default: the whole server, or the API key's space)")
	return c
}

func (a *app) spaceCreate() *cobra.Command {
	var preset string
	c := a.pluginCommand("create SLUG [NAME]", "Create a private space", between(1, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			s, err := api.CreateSpaceWith(ctx, client.NewSpace{Slug: args[0], Name: args[len(args)-1], Preset: preset})
			if err == nil && preset != "" {
				a.warnOfSkippedRules(ctx, api, s.Slug, preset)
			}
			return a.printSpace(s, err, asJSON)
		})
	c.Flags().StringVar(&preset, "preset", "",
		"rule settings to start with: forum (default), chat, strict, prompts or classifieds")
	return c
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
		readers := "members"
		kept := "forever"
		limit := "unlimited"
		if s.Public {
			readers = "everyone"
		}
		if s.RetentionDays > 0 {
			kept = strconv.Itoa(s.RetentionDays) + " d"
		}
		if s.TextsPerMinute > 0 {
			limit = strconv.Itoa(s.TextsPerMinute)
		}
		rows[i] = []string{s.Slug, s.Name, readers, kept, limit, cmp.Or(strings.Join(s.Without, ","), "-")}
	}
	return a.table([]string{"SLUG", "NAME", "READERS", "RETENTION", "ITEMS/MINUTE", "DISABLED RULES"}, rows)
}

func (a *app) spaceList() *cobra.Command {
	return a.pluginCommand("list", "List spaces", between(0, 0),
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
	c = a.pluginCommand("set SLUG", "Change a space's settings", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			to := domain.SpaceChange{
				Name:           ifGiven(c, "name", &s.Name),
				Link:           ifGiven(c, "link", &s.Link),
				Public:         ifGiven(c, "public", &s.Public),
				RetentionDays:  ifGiven(c, "retention-days", &s.RetentionDays),
				AutoLockDays:   ifGiven(c, "auto-lock-days", &s.AutoLockDays),
				TextsPerMinute: ifGiven(c, "texts-per-minute", &s.TextsPerMinute),
				FuelPerSecond:  ifGiven(c, "fuel-per-second", &s.FuelPerSecond),
				Without:        ifGiven(c, "without", &s.Without),
			}
			if to == (domain.SpaceChange{}) {
				return errors.New("specify at least one setting to change, such as --public or --retention-days 30")
			}
			changed, err := api.ChangeSpace(ctx, args[0], to)
			return a.printSpace(changed, err, asJSON)
		})
	f := c.Flags()
	f.StringVar(&s.Name, "name", "", "display name of the space")
	f.StringVar(&s.Link, "link", "", "URL of the space's website")
	f.BoolVar(&s.Public, "public", false,
		"allow everyone to read and post; --public=false restricts the space to its members")
	f.IntVar(&s.RetentionDays, "retention-days", 0, "number of days to retain external content; 0 retains it forever")
	f.IntVar(&s.AutoLockDays, "auto-lock-days", 0,
		"age in days at which threads lock; 0 uses the site's setting, -1 keeps them open")
	f.IntVar(&s.TextsPerMinute, "texts-per-minute", 0,
		"maximum number of new items per minute on each node; 0 means unlimited")
	f.Int64Var(&s.FuelPerSecond, "fuel-per-second", 0,
		"fuel budget per second for the space's own rules; 0 uses the default")
	f.StringSliceVar(&s.Without, "without", nil,
		"server-wide rules to disable in this space; --without= clears the list")
	return c
}

// ifGiven returns value if the flag was set, and nil otherwise.
func ifGiven[T any](c *cobra.Command, flag string, value *T) *T {
	if !c.Flags().Changed(flag) {
		return nil
	}
	return value
}

func (a *app) spaceMembers() *cobra.Command {
	return a.pluginCommand("members SLUG", "List the members of a space", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			all := []client.SpaceMember{}
			for page := (client.Page{Limit: domain.MaxLimit}); ; {
				found, err := api.SpaceMembers(ctx, args[0], page)
				if err != nil {
					return err
				}
				all = append(all, found.Items...)
				page.Cursor = found.Next
				if found.Next == "" {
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
	c := a.pluginCommand("add SLUG EMAIL|ID", "Add a user to a space, or change their role in it", between(2, 2),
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
	c.Flags().StringVar(&who.Role, "role", "member", "role in the space: member, moderator or operator")
	return c
}

func (a *app) spaceRemove() *cobra.Command {
	return a.pluginCommand("remove SLUG ID", "Remove a user from a space", between(2, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			id, err := domain.ParseID(args[1])
			if err != nil {
				return fmt.Errorf("%q is not a user ID; see ticketing space members %s", args[1], args[0])
			}
			if err := api.RemoveSpaceMember(ctx, args[0], id); err != nil {
				return err
			}
			if asJSON {
				return a.json(map[string]any{"removed": id})
			}
			_, err = fmt.Fprintf(a.out, "removed %s from %s\n", id, args[0])
			return err
		})
}
