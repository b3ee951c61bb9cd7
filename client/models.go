package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// External models. All their methods need an operator.
type (
	ModelChange       = api.ModelChange
	NewModelTest      = api.NewModelTest
	NewModelTrial     = api.NewModelTrial
	ModelTrial        = api.ModelTrial
	ModelDisagreement = api.ModelDisagreement
)

const modelsPath = "/api/models"

func modelPath(name string) string { return modelsPath + "/" + url.PathEscape(name) }

// Models lists the external model endpoints with their status.
func (c *Client) Models(ctx context.Context) ([]domain.ModelEndpoint, error) {
	l, err := list[domain.ModelEndpoint](ctx, c, modelsPath, nil, Page{})
	return l.Items, err
}

// Model returns one endpoint.
func (c *Client) Model(ctx context.Context, name string) (e domain.ModelEndpoint, err error) {
	_, err = c.get(ctx, modelPath(name), nil, &e)
	return e, err
}

// CreateModel registers an endpoint. It receives no content unless Enabled is set.
func (c *Client) CreateModel(ctx context.Context, in ModelChange) (e domain.ModelEndpoint, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: modelsPath, keyed: true}, in, &e)
	return e, err
}

// ChangeModel changes the fields that are not nil, of the endpoint that in names.
func (c *Client) ChangeModel(ctx context.Context, in ModelChange) (e domain.ModelEndpoint, err error) {
	_, err = c.send(ctx, request{method: http.MethodPatch, path: modelPath(in.Name), keyed: true}, in, &e)
	return e, err
}

// DeleteModel removes an endpoint. Past decisions keep its answers.
func (c *Client) DeleteModel(ctx context.Context, name string) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: modelPath(name), keyed: true}, nil)
	return err
}

// TestModel sends one text to an endpoint and saves nothing. A failed call is an answer with a Failure, not an error.
func (c *Client) TestModel(ctx context.Context, in NewModelTest) (a domain.ModelAnswer, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/model-tests", repeatable: true}, in, &a)
	return a, err
}

// RunModelTrial runs a policy trial to its end, and calls progress, if it is not nil, after each request. With an
// error, it returns the result so far, whose Next can be passed as in.Cursor to resume.
func (c *Client) RunModelTrial(ctx context.Context, in NewModelTrial, progress func(ModelTrial)) (ModelTrial, error) {
	req := request{method: http.MethodPost, path: "/api/model-trials", repeatable: true}
	for trial := (ModelTrial{Next: in.Cursor}); ; in.Cursor = trial.Next {
		var step ModelTrial
		if _, err := c.send(ctx, req, in, &step); err != nil {
			return trial, err
		}
		trial = step
		if progress != nil {
			progress(trial)
		}
		if trial.Next == "" {
			return trial, nil
		}
	}
}
