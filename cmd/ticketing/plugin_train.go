package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/plugins/trainer/toxicity"
)

// toxicityRule is the name of the built-in toxicity rule.
const toxicityRule = "toxicity"

// maxDecisions is the number of most recent decisions that are used for training.
const maxDecisions = 5_000

func (a *app) pluginTrain() *cobra.Command {
	var out string
	var shadow bool
	c := a.pluginCommand("train spam|"+toxicityRule,
		"Retrain a rule's model on moderator decisions, without activating the result", trainable,
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if args[0] != toxicityRule {
				return a.trainSpam(ctx, api, client.NewTraining{Shadow: shadow}, asJSON)
			}
			base := rules.Named(toxicityRule)
			config := base.Config
			if r, err := api.Rule(ctx, toxicityRule); err == nil && r.Active != "" {
				config = r.Config
			} else if err != nil && !hasStatus(err, http.StatusNotFound) {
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
			taught, err := toxicity.Teach(ctx, base.Module, config, slices.Concat(decided, suggested))
			if err != nil {
				return err
			}
			if err := os.WriteFile(out, taught.Module, 0o644); err != nil {
				return fmt.Errorf("%s: %w", out, display.Cause(err))
			}
			return a.offer(ctx, api, taught, offer{out, len(decided), len(suggested), shadow, asJSON})
		})
	c.Long = c.Short + `.

spam is trained on the server. Approvals count as legitimate, and rejections count as spam if their
reason says so or only the spam rule had held the content. The result is cross-validated.

toxicity starts from the model that is embedded in this binary. It uses the posts and comments that
moderators approved or rejected (the latest ` +
		fmt.Sprint(maxDecisions) + `) and any stored comments:suggestscore feedback.

Content that another rule held and a moderator rejected is excluded, because it may be spam rather
than abuse. A quarter of the examples is held out to measure whether the new model is better.`
	c.Flags().StringVar(&out, "out", toxicityRule+".wasm", "output file for the trained toxicity module")
	c.Flags().BoolVar(&shadow, "shadow", false, "if the new model is better, upload it and run it as the rule's shadow")
	return c
}

// trainable accepts the name of a rule that has a model.
func trainable(c *cobra.Command, args []string) error {
	switch {
	case len(args) != 1 || (args[0] != "spam" && args[0] != toxicityRule):
		return errors.New("only the rules spam and toxicity can be trained")
	case args[0] == "spam" && c.Flags().Changed("out"):
		return errors.New("--out applies only to toxicity; use --shadow to keep a trained spam model")
	}
	return nil
}

// decidedLessons returns moderators' decisions as training examples, newest first.
func (a *app) decidedLessons(ctx context.Context, api *client.Client) (all []toxicity.Lesson, err error) {
	seen := a.progress(-1, "reading", "decisions")
	defer seen.done()
	for page := (client.Page{Limit: domain.MaxLimit}); ; {
		l, err := api.Tickets(ctx, client.TicketFilter{State: domain.TicketClosed}, page)
		if err != nil {
			return nil, err
		}
		for _, t := range l.Items {
			if (t.Outcome != domain.OutcomeApprove && t.Outcome != domain.OutcomeReject) || t.DecidedBy.IsZero() {
				continue
			}
			c, err := api.Ticket(ctx, t.ID)
			if err != nil {
				return nil, err
			}
			if one, ok := lessonOf(&c); ok {
				all = append(all, one)
			}
			seen.add(1)
			if len(all) == maxDecisions {
				return all, nil
			}
		}
		if page.Cursor = l.Next; page.Cursor == "" {
			return all, nil
		}
	}
}

// suggestedLessons returns the score suggestions for content that no moderator has decided on. They are ordered newest
// first, so that the latest suggestion for a text takes precedence.
func suggestedLessons(ctx context.Context, api *client.Client,
	decided []toxicity.Lesson) (all []toxicity.Lesson, err error) {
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
				all = append(all, toxicity.Lesson{Text: s.Text, Bad: s.Bad()})
			}
		}
		if page.Cursor = l.Next; page.Cursor == "" {
			slices.Reverse(all)
			return all, nil
		}
	}
}

// lessonOf converts a closed ticket to a training example. It skips content that was edited after the decision, and
// rejected content that only other rules caught, which says nothing about toxicity.
func lessonOf(c *client.Case) (l toxicity.Lesson, ok bool) {
	l.Bad = c.Outcome == domain.OutcomeReject
	switch item := c.Item; {
	case item == nil:
		return l, false
	case item.Post != nil:
		l.Text = item.Post.Title + "\n" + item.Post.Body
		ok = !item.Post.EditedAt.After(c.ClosedAt)
	case item.Comment != nil:
		l.Text = item.Comment.Text
		ok = !item.Comment.EditedAt.After(c.ClosedAt)
	}
	own := false
	others := false
	for _, d := range c.Decisions {
		for _, o := range d.Rules {
			if int(d.Rev) == c.Revision && o.Catches() {
				own = own || o.Rule == toxicityRule
				others = others || o.Rule != toxicityRule
			}
		}
	}
	return l, ok && (!l.Bad || own || !others)
}

// offer says what to do with a newly trained module.
type offer struct {
	file               string
	decided, suggested int // texts
	shadow, asJSON     bool
}

func (a *app) offer(ctx context.Context, api *client.Client, t *toxicity.Taught, o offer) error {
	if o.shadow && t.Helps() {
		v, _, err := api.Upload(ctx, toxicityRule, t.Module)
		if err != nil {
			return err
		}
		if v.State == domain.VersionRejected {
			return fmt.Errorf("the server rejected the trained module: %s", v.Reason)
		}
		r, err := api.Rule(ctx, toxicityRule)
		if err != nil {
			return err
		}
		change := r.Change()
		change.Shadow = &client.Candidate{Digest: v.Digest.String(), Config: r.Config}
		change.Why = "learnt from decisions"
		if _, err := api.SetRule(ctx, toxicityRule, r.ETag, change); err != nil {
			return err
		}
	}
	if o.asJSON {
		return a.json(map[string]any{
			"file":        o.file,
			"decisions":   o.decided,
			"suggestions": o.suggested,
			"learnt":      t.Learnt,
			"before":      t.Before,
			"after":       t.After,
			"helps":       t.Helps(),
			"shadow":      o.shadow && t.Helps(),
		})
	}
	fmt.Fprintf(a.out, "%s and %s: trained on %s; results on %d held out:\n", plural(o.decided, "decision"),
		plural(o.suggested, "suggestion"), plural(t.Learnt, "example"), t.After.Total())
	err := a.confusionTable(t.Before, t.After)
	if err != nil {
		return err
	}
	switch {
	case !t.Helps():
		_, err = fmt.Fprintf(a.out,
			"the new model is not better; it was written to %s, and the server was not changed\n", o.file)
	case o.shadow:
		_, err = fmt.Fprintf(a.out, "the new model is running as the shadow of %s and does not affect decisions; "+
			"the plugin's page shows where the two differ\n",
			toxicityRule)
	default:
		_, err = fmt.Fprintf(a.out, "the new model is better. To run it in shadow mode:\n"+
			"  ticketing plugin push %s %s\n"+
			"  ticketing plugin shadow %[1]s VERSION\n", toxicityRule, o.file)
	}
	return err
}

func (a *app) confusionTable(before, after domain.Confusion) error {
	return a.table([]string{"", "TRUE POSITIVES", "FALSE NEGATIVES", "FALSE POSITIVES", "TRUE NEGATIVES"},
		[][]string{agreed("before", before), agreed("after", after)})
}

func agreed(name string, c domain.Confusion) []string {
	return []string{name, fmt.Sprint(c.TruePositive), fmt.Sprint(c.FalseNegative), fmt.Sprint(c.FalsePositive),
		fmt.Sprint(c.TrueNegative)}
}
