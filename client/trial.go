package client

import (
	"context"
	"net/url"
	"strconv"

	"ticketing/api"
)

// TrialReport compares a space's rules with the caller's current filter.
type TrialReport = api.TrialReport

// Trial returns the report of a space's current or last trial. [Client.ChangeSpace] starts and ends a trial.
func (c *Client) Trial(ctx context.Context, space string) (r TrialReport, err error) {
	_, err = c.get(ctx, spacePath(space)+"/trial", nil, &r)
	return r, err
}

// EarlierTrial returns the report of one of the trials in [TrialReport].Earlier.
func (c *Client) EarlierTrial(ctx context.Context, space string, id int64) (r TrialReport, err error) {
	_, err = c.get(ctx, spacePath(space)+"/trial", url.Values{"id": {strconv.FormatInt(id, 10)}}, &r)
	return r, err
}
