package main

import (
	"context"
	"fmt"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/plugins/trainer"
)

// trained is the rule that can learn.
const trained = "toxicity"

// mostDecided is from how many texts a rule learns; the newest ones count.
const mostDecided = 5_000

func (a *app) pluginTrain() *cobra.Command {
	var out string
	var shadow bool
	c := a.pluginCommand("train "+trained,
		"Let the rule learn from what moderators decided, as a version that has no effect yet", only(trained),
		func(ctx context.Context, api *client.Client, _ []string, asJSON bool) error {
			base := rules.Builtin()[slices.IndexFunc(rules.Builtin(), func(r rules.Rule) bool { return r.Name == trained })]
			config := base.Config
			if r, err := api.Rule(ctx, trained); err == nil && r.Active != "" {
				config = r.Config
			} else if err != nil && domain.KindOf(err) != domain.NotFound {
				return err
			}
			decided, err := a.decidedLessons(ctx, api)
			if err != nil {
				return err
			}
			suggested, err := suggestedLessons(ctx, api, decided)
			if err != nil {
				return err
			}
			taught, err := trainer.Teach(ctx, base.Module, config, slices.Concat(decided, suggested))
			if err != nil {
				return err
			}
			if err := os.WriteFile(out, taught.Module, 0o644); err != nil {
				return fmt.Errorf("%s: %w", out, cause(err))
			}
			return a.offer(ctx, api, taught, offer{out, len(decided), len(suggested), shadow, asJSON})
		})
	c.Long = c.Short + ".\n\nIt begins with the model that this program comes with, and goes on with the posts and " +
		"comments that people approved or rejected, the newest " +
		fmt.Sprint(mostDecided) + ",\nand with what the server keeps of comments:suggestscore.\nWhat another rule held and " +
		"people rejected is left out: it may be advertising. A quarter of the texts is not learnt from, and says " +
		"whether it helped."
	c.Flags().StringVar(&out, "out", trained+".wasm", "the file that gets the module")
	c.Flags().BoolVar(&shadow, "shadow", false, "upload the module, and let it judge as the rule's shadow, if it helped")
	return c
}

// only takes one argument, and no other than this.
func only(name string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		if len(args) != 1 || args[0] != name {
			return fmt.Errorf("the rule that can learn is %s", name)
		}
		return nil
	}
}

// decidedLessons reads what moderators decided, newest first.
func (a *app) decidedLessons(ctx context.Context, api *client.Client) (all []trainer.Lesson, err error) {
	seen := a.progress(-1, "reading", "decisions")
	defer seen.done()
	for page := (client.Page{Limit: domain.MaxLimit}); ; {
		l, err := api.Tickets(ctx, client.TicketFilter{State: domain.TicketClosed}, page)
		if err != nil {
			return nil, err
		}
		for _, t := range l.Items {
			if t.Outcome != domain.OutcomeApprove && t.Outcome != domain.OutcomeReject || t.DecidedBy.IsZero() {
				continue
			}
			c, err := api.Ticket(ctx, t.ID)
			if err != nil {
				return nil, err
			}
			if one, ok := lessonOf(&c); ok {
				all = append(all, one)
			}
			if seen.add(1); len(all) == mostDecided {
				return all, nil
			}
		}
		if page.Cursor = l.Next; page.Cursor == "" {
			return all, nil
		}
	}
}

// suggestedLessons reads what people elsewhere said of texts about which nobody has decided here, newest first: the
// last word about a text counts.
func suggestedLessons(ctx context.Context, api *client.Client,
	decided []trainer.Lesson) (all []trainer.Lesson, err error) {
	known := make(map[string]bool, len(decided))
	for _, l := range decided {
		known[l.Text] = true
	}
	for page := (client.Page{Limit: domain.MaxLimit}); ; {
		l, err := api.Suggestions(ctx, page)
		if err != nil {
			return nil, err
		}
		for _, s := range l.Items {
			if !known[s.Text] {
				all = append(all, trainer.Lesson{Text: s.Text, Bad: s.Bad()})
			}
		}
		if page.Cursor = l.Next; page.Cursor == "" {
			slices.Reverse(all)
			return all, nil
		}
	}
}

// lessonOf is what a ticket teaches. A text that was edited since is another one, and what another rule held says
// nothing about this one when it is rejected.
func lessonOf(c *client.Case) (l trainer.Lesson, ok bool) {
	l.Bad = c.Outcome == domain.OutcomeReject
	switch item := c.Item; {
	case item == nil:
		return l, false
	case item.Post != nil:
		l.Text, ok = item.Post.Title+"\n"+item.Post.Body, !item.Post.EditedAt.After(c.ClosedAt)
	case item.Comment != nil:
		l.Text, ok = item.Comment.Text, !item.Comment.EditedAt.After(c.ClosedAt)
	}
	own, others := false, false
	for _, d := range c.Decisions {
		for _, o := range d.Rules {
			if int(d.Rev) == c.Revision && o.Catches() {
				own, others = own || o.Rule == trained, others || o.Rule != trained
			}
		}
	}
	return l, ok && (!l.Bad || own || !others)
}

// offer is what becomes of a module that has learnt.
type offer struct {
	file               string
	decided, suggested int // texts
	shadow, asJSON     bool
}

func (a *app) offer(ctx context.Context, api *client.Client, t *trainer.Taught, o offer) error {
	if o.shadow && t.Helps() {
		v, _, err := api.Upload(ctx, trained, t.Module)
		if err != nil {
			return err
		}
		if v.State == domain.VersionRejected {
			return fmt.Errorf("the server refuses what was learnt: %s", v.Reason)
		}
		r, err := api.Rule(ctx, trained)
		if err != nil {
			return err
		}
		change := r.Change()
		change.Shadow, change.Why = &client.Candidate{Digest: v.Digest.String(), Config: r.Config}, "learnt from decisions"
		if _, err := api.SetRule(ctx, trained, r.ETag, change); err != nil {
			return err
		}
	}
	if o.asJSON {
		return a.json(map[string]any{"file": o.file, "decisions": o.decided, "suggestions": o.suggested, "learnt": t.Learnt,
			"before": t.Before, "after": t.After, "helps": t.Helps(), "shadow": o.shadow && t.Helps()})
	}
	fmt.Fprintf(a.out, "%d decisions and %d suggestions: learnt from %d texts; of %d others\n", o.decided, o.suggested,
		t.Learnt, t.After.Total())
	err := a.table([]string{"", "RIGHTLY HELD", "MISSED", "WRONGLY HELD", "RIGHTLY PASSED"},
		[][]string{agreed("before", t.Before), agreed("now", t.After)})
	if err != nil {
		return err
	}
	switch {
	case !t.Helps():
		_, err = fmt.Fprintf(a.out, "that does not help: %s is there to look at, and the server was left as it is\n", o.file)
	case o.shadow:
		_, err = fmt.Fprintf(a.out, "it judges as the shadow of %s, without any effect; its page says where the two differ\n",
			trained)
	default:
		_, err = fmt.Fprintf(a.out, "that helps. To watch it without any effect:\n  ticketing plugin push %s %s\n  "+
			"ticketing plugin shadow %[1]s VERSION\n", trained, o.file)
	}
	return err
}

func agreed(name string, c domain.Confusion) []string {
	return []string{name, fmt.Sprint(c.TruePositive), fmt.Sprint(c.FalseNegative), fmt.Sprint(c.FalsePositive),
		fmt.Sprint(c.TrueNegative)}
}
