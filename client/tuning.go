package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"ticketing/api"
)

// Types of tuning to a review budget.
type (
	TuningQuery  = api.TuningQuery
	Tuning       = api.Tuning
	TuningChange = api.TuningChange
)

const tuningPath = "/api/tuning"

// Tune proposes hold thresholds for a review budget, for the client's space or else for the server. It changes nothing.
func (c *Client) Tune(ctx context.Context, q TuningQuery) (t Tuning, err error) {
	query := url.Values{"budget": {strconv.Itoa(q.Budget)}}
	if q.Days != 0 {
		query.Set("days", strconv.Itoa(q.Days))
	}
	_, err = c.get(ctx, tuningPath, query, &t)
	return t, err
}

// CancelTuning cancels the caller's running [Client.Tune], on whichever node it runs.
func (c *Client) CancelTuning(ctx context.Context) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: tuningPath}, nil, nil)
	return err
}

// StartTuningShadows starts the changes of a [Tuning] as shadows. Repeating it has no further effect.
func (c *Client) StartTuningShadows(ctx context.Context, changes []TuningChange) error {
	r := request{method: http.MethodPost, path: tuningPath + "/shadows"}
	_, err := c.send(ctx, r, api.TuningShadows{Changes: changes}, nil)
	return err
}
