package main

import (
	"context"
	"errors"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
)

func (a *app) pluginDecisions() *cobra.Command {
	var w decisionFlags
	c := a.pluginCommand("decisions", "List moderation decisions and the rules that made them", between(0, 0),
		func(ctx context.Context, api *client.Client, _ []string, asJSON bool) error {
			found, err := w.find(ctx, api)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(found)
			}
			var rows [][]string
			for _, d := range found {
				rows = append(rows, []string{d.ID.String(), short(d.At), d.Kind.String(), d.Subject.String(),
					strconv.FormatUint(uint64(d.Rev), 10), d.Status.String(), strconv.FormatUint(d.Generation, 10),
					decider(d), d.Reason})
			}
			return a.table([]string{"ID", "TIME", "KIND", "SUBJECT", "REV", "STATUS", "RULES REV", "BY", "REASON"}, rows)
		})
	c.Flags().StringVar(&w.subject, "subject", "",
		"ID of a post or comment (default: the latest decisions on all content)")
	c.Flags().StringVar(&w.status, "status", "", "filter by status: approved, held or rejected")
	c.Flags().StringVar(&w.rule, "rule", "", "show only decisions in which this rule held or rejected the content")
	c.Flags().StringVar(&w.before, "before", "",
		"show only decisions before this time, such as 2026-01-31 or 2026-01-31T12:00:00Z")
	c.Flags().IntVar(&w.limit, "limit", domain.DefaultLimit, "maximum number of decisions to list")
	for _, filter := range []string{"status", "rule", "before"} {
		c.MarkFlagsMutuallyExclusive("subject", filter)
	}
	return c
}

// decisionFlags holds the flags that select decisions.
type decisionFlags struct {
	subject, status, rule, before string
	limit                         int
}

func (w *decisionFlags) find(ctx context.Context, api *client.Client) ([]domain.Decision, error) {
	if w.limit < 1 {
		return nil, errors.New("--limit must be at least 1")
	}
	if w.subject == "" {
		return w.log(ctx, api)
	}
	id, err := domain.ParseID(w.subject)
	if err != nil {
		return nil, err
	}
	found, err := api.Decisions(ctx, id)
	return found[max(0, len(found)-w.limit):], err
}

// log fetches pages of the decision log until it reaches the limit or the end.
func (w *decisionFlags) log(ctx context.Context, api *client.Client) (found []domain.Decision, err error) {
	f := domain.DecisionFilter{Rule: w.rule}
	if w.status != "" {
		if err := f.Status.UnmarshalText([]byte(w.status)); err != nil {
			return nil, err
		}
	}
	if f.Before, err = parseTime("--before", w.before); err != nil {
		return nil, err
	}
	found = []domain.Decision{}
	for p := (client.Page{}); ; {
		p.Limit = min(w.limit-len(found), domain.MaxLimit)
		l, err := api.DecisionLog(ctx, f, p)
		if err != nil {
			return nil, err
		}
		found = append(found, l.Items...)
		if p.Cursor = l.Next; p.Cursor == "" || len(found) == w.limit {
			return found, nil
		}
	}
}

// decider names the source of a decision: the moderator, or the rules that failed or took the strongest action.
func decider(d domain.Decision) string {
	if d.ByPerson() {
		return "human " + d.By.String()
	}
	worst := domain.ActionNone
	for _, r := range d.Rules {
		worst = max(worst, r.Action)
	}
	var names []string
	for _, r := range d.Rules {
		name := r.Rule + "@" + r.Version
		if r.Failure != "" {
			names = append(names, name+" failed: "+r.Failure)
		} else if r.Action == worst && worst != domain.ActionNone {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return "-"
	}
	return strings.Join(names, ", ")
}
