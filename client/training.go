package client

import (
	"context"
	"net/http"

	"ticketing/api"
)

// Retraining of the spam model.
type (
	NewTraining = api.NewTraining
	Training    = api.Training
)

// TrainSpam retrains the spam model on moderator decisions, and compares the result with the active version.
func (c *Client) TrainSpam(ctx context.Context, in NewTraining) (t Training, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/plugins/spam/train", keyed: true}, in, &t)
	return t, err
}
