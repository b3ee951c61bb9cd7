package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
)

func (a *app) webhook() *cobra.Command {
	return group("webhook", "Manage webhooks", a.webhookList(), a.webhookCreate(), a.webhookChange(),
		a.webhookSecret(), a.webhookTest(), a.webhookEvents(), a.webhookReplay(), a.webhookDelete())
}

// webhookDo returns a webhook subcommand. It passes do the webhook's ID, or zero if the command has no ID argument.
func webhookDo(
	use, short string,
	args int,
	do func(c *cobra.Command, api *client.Client, id domain.ID) error,
) *cobra.Command {
	var r remote
	c := &cobra.Command{Use: use, Short: short, Args: between(args, args)}
	r.flags(c)
	c.RunE = func(c *cobra.Command, args []string) error {
		var id domain.ID
		if strings.Contains(use, " ID") {
			var err error
			if id, err = domain.ParseID(args[0]); err != nil {
				return fmt.Errorf("%q is not a webhook ID; see ticketing webhook list", args[0])
			}
		}
		api, err := r.connect(c.Context())
		if err != nil {
			return err
		}
		return do(c, api, id)
	}
	return c
}

func (a *app) webhookList() *cobra.Command {
	var asJSON bool
	c := webhookDo(
		"list",
		"List webhooks and their delivery status",
		0,
		func(c *cobra.Command, api *client.Client, _ domain.ID) error {
			all, err := api.Webhooks(c.Context())
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(all)
			}
			var rows [][]string
			for i := range all {
				w := &all[i]
				state := "ok"
				switch {
				case !w.Enabled:
					state = "disabled: " + w.OffReason
				case w.Failure != "":
					state = "failing: " + w.Failure
				}
				rows = append(rows, []string{w.ID.String(), cmp.Or(w.URL, "-"), cmp.Or(w.Space, "-"),
					strconv.FormatUint(w.Waiting, 10), strconv.FormatUint(w.Delivered, 10), state})
			}
			return a.table([]string{"WEBHOOK", "URL", "SPACE", "WAITING", "DELIVERED", "STATE"}, rows)
		},
	)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return c
}

// eventsHelp is the help text of the flag that selects event types.
var eventsHelp = "comma-separated event types (default: all except ticket.* and server.problem): " +
	strings.Join(domain.WebhookEventTypes(), ", ")

func (a *app) webhookCreate() *cobra.Command {
	var events []string
	var space, format string
	c := &cobra.Command{
		Use:   "create [URL]",
		Short: "Create a webhook and print its signing secret; without a URL, events are stored for polling",
		Args:  between(0, 1),
		Example: `  ticketing webhook create https://example.org/hooks --events item.decided
  ticketing webhook create --format slack "$SLACK_WEBHOOK_URL"
  ticketing webhook create --format discord --events ticket.urgent "$DISCORD_WEBHOOK_URL"`,
	}
	c.Flags().StringVar(&format, "format", "",
		"announce tickets in a chat: slack, mattermost, discord, telegram, ntfy or text (default: signed events)")
	c.Flags().StringVar(&space, "space", "", "slug of a space; send only events about that space's content")
	c.Flags().StringSliceVar(&events, "events", nil, eventsHelp)
	return withServer(c, func(c *cobra.Command, api *client.Client, args []string) error {
		n := client.NewWebhook{Events: &events, Space: space, Format: format}
		if len(args) > 0 {
			n.URL = &args[0]
		}
		w, err := api.CreateWebhook(c.Context(), n)
		return a.showSecret(w, err)
	})
}

// showSecret prints a webhook's ID and its secret, which the server returns only once.
func (a *app) showSecret(w client.Webhook, err error) error {
	if err == nil {
		_, err = fmt.Fprintf(a.out, "webhook %v\n", w.ID)
	}
	if err == nil && w.Secret != "" {
		_, err = fmt.Fprintf(a.out, "secret  %s\n", w.Secret)
	}
	if err == nil && w.Warning != "" {
		_, err = fmt.Fprintf(a.err, "warning: %s\n", w.Warning)
	}
	return err
}

func (a *app) webhookChange() *cobra.Command {
	var events []string
	var url string
	var on bool
	c := webhookDo(
		"change ID",
		"Update, enable or disable a webhook",
		1,
		func(c *cobra.Command, api *client.Client, id domain.ID) error {
			var n client.NewWebhook
			f := c.Flags()
			if f.Changed("to") {
				n.URL = &url
			}
			if f.Changed("events") {
				n.Events = &events
			}
			if f.Changed("on") {
				n.Enabled = &on
			}
			if n == (client.NewWebhook{}) {
				return errors.New("specify at least one of --to, --events and --on")
			}
			w, err := api.ChangeWebhook(c.Context(), id, n)
			if err == nil {
				_, err = fmt.Fprintf(a.out, "updated %v\n", w.ID)
			}
			return err
		},
	)
	c.Flags().StringVar(&url, "to", "", "endpoint URL to send events to")
	c.Flags().StringSliceVar(&events, "events", nil, eventsHelp)
	c.Flags().BoolVar(&on, "on", true, "enable delivery; --on=false pauses delivery and stores the events")
	return c
}

func (a *app) webhookSecret() *cobra.Command {
	return webhookDo(
		"secret ID",
		"Rotate a webhook's signing secret; the old secret remains valid for one day",
		1,
		func(c *cobra.Command, api *client.Client, id domain.ID) error {
			return a.showSecret(api.RotateWebhook(c.Context(), id))
		},
	)
}

func (a *app) webhookDelete() *cobra.Command {
	return webhookDo(
		"delete ID",
		"Delete a webhook and its pending events",
		1,
		func(c *cobra.Command, api *client.Client, id domain.ID) error {
			if err := api.DeleteWebhook(c.Context(), id); err != nil {
				return err
			}
			_, err := fmt.Fprintf(a.out, "deleted %v\n", id)
			return err
		},
	)
}

// testDeliveryTimeout is how long to wait for the delivery of a test event.
const testDeliveryTimeout = 30 * time.Second

func (a *app) webhookTest() *cobra.Command {
	return webhookDo(
		"test ID",
		"Send a test event and report whether it was delivered",
		1,
		func(c *cobra.Command, api *client.Client, id domain.ID) error {
			sent, err := api.TestWebhook(c.Context(), id)
			if err != nil {
				return err
			}
			ctx, cancel := context.WithTimeout(c.Context(), testDeliveryTimeout)
			defer cancel()
			for {
				page, err := api.WebhookEvents(ctx, id, sent.Number-1, client.Page{Limit: 1})
				if ctx.Err() != nil {
					return fmt.Errorf("the test event is queued behind other events; run ticketing webhook events "+
						"%v to check its status", id)
				} else if err != nil {
					return err
				}
				if len(page.Items) == 1 {
					if d := page.Items[0].Delivery; d.State == domain.DeliveryKept {
						_, err := fmt.Fprintln(a.out, "test event stored for polling: this webhook has no URL")
						return err
					} else if d.State == domain.DeliveryDelivered {
						_, err := fmt.Fprintln(a.out, "test event delivered")
						return err
					} else if n := len(d.Attempts); n > 0 {
						return errors.New(d.Attempts[n-1].Error)
					}
				}
				select {
				case <-ctx.Done():
				case <-time.After(200 * time.Millisecond):
				}
			}
		},
	)
}

func (a *app) webhookEvents() *cobra.Command {
	var asJSON bool
	var limit int
	c := webhookDo(
		"events ID",
		"List a webhook's most recent events and their delivery status",
		1,
		func(c *cobra.Command, api *client.Client, id domain.ID) error {
			if err := checkLimit(limit); err != nil {
				return err
			}
			page, err := api.NewestWebhookEvents(c.Context(), id, client.Page{Limit: limit})
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(page.Items)
			}
			var rows [][]string
			for i := range page.Items {
				e := &page.Items[i]
				why := ""
				if n := len(e.Delivery.Attempts); n > 0 {
					why = e.Delivery.Attempts[n-1].Error
				}
				rows = append(
					rows,
					[]string{e.Event.ID.String(), short(e.Event.Time), e.Event.Type, e.Event.Subject, e.Delivery.State, why},
				)
			}
			return a.table([]string{"EVENT", "TIME", "TYPE", "SUBJECT", "STATE", "LAST ERROR"}, rows)
		},
	)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.Flags().IntVar(&limit, "limit", maxLines, "maximum number of events to list, up to 100")
	return c
}

func (a *app) webhookReplay() *cobra.Command {
	var since, event string
	c := webhookDo(
		"replay ID",
		"Redeliver events, starting from a time or an event",
		1,
		func(c *cobra.Command, api *client.Client, id domain.ID) error {
			var r client.WebhookReplay
			var err error
			if since != "" {
				if r.Since, err = time.Parse(time.RFC3339, since); err != nil {
					return fmt.Errorf(
						"--since: %q is not a valid time; use a format such as 2026-12-24T18:00:00Z", since)
				}
			}
			if err = r.Event.UnmarshalText([]byte(event)); err != nil {
				return fmt.Errorf("--event: %q is not an event ID; see ticketing webhook events", event)
			}
			w, err := api.ReplayWebhook(c.Context(), id, r)
			if err == nil {
				_, err = fmt.Fprintf(a.out, "%s queued for delivery\n", plural(w.Waiting, "event"))
			}
			return err
		},
	)
	c.Flags().StringVar(&since, "since", "", "redeliver events since this time, such as 2026-12-24T18:00:00Z")
	c.Flags().StringVar(&event, "event", "", "ID of the first event to redeliver")
	return c
}
