package client

import (
	"context"

	"ticketing/api"
)

// TrialReport compares a space's rules with the caller's current filter.
type TrialReport = api.TrialReport

// Trial returns the report of a space's current or last trial. [Client.ChangeSpace] starts and ends a trial.
func (c *Client) Trial(ctx context.Context, space string) (r TrialReport, err error) {
	_, err = c.get(ctx, spacePath(space)+"/trial", nil, &r)
	return r, err
}
