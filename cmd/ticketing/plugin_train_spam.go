package main

import (
	"context"
	"fmt"

	"ticketing/client"
)

// trainSpam has the server retrain the spam model, and prints the report.
func (a *app) trainSpam(ctx context.Context, api *client.Client, in client.NewTraining, asJSON bool) error {
	t, err := api.TrainSpam(ctx, in)
	switch {
	case err != nil:
		return err
	case asJSON:
		return a.json(t)
	}
	fmt.Fprintf(a.out, "trained on %d spam and %d legitimate examples (%s not for spam); cross-validated on %d:\n",
		t.Spam, t.Legitimate, plural(t.Unused, "rejection"), t.After.Total())
	if err := a.confusionTable(t.Before, t.After); err != nil {
		return err
	}
	next := "the new model is better. To start it as a shadow, run this command with --shadow"
	switch {
	case !t.Better:
		next = "the new model is not better, and the server was not changed"
	case t.Shadow != "":
		next = t.Shadow + " is running as the shadow of spam. To activate it: ticketing plugin promote spam --to active"
	}
	_, err = fmt.Fprintf(a.out, "gains: %d, losses: %d\n%s\n", t.Gains.Count, t.Losses.Count, next)
	return err
}
