package client

import (
	"context"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

const deploymentPath = "/api/deployment"

// Deployment returns what rules directories have applied in the client's space, and that space's policies.
func (c *Client) Deployment(ctx context.Context) (d domain.Deployment, err error) {
	_, err = c.get(ctx, deploymentPath, nil, &d)
	return d, err
}

// RecordApplied records what a rules directory has applied. It changes no rule.
func (c *Client) RecordApplied(ctx context.Context, applied []domain.AppliedObject) error {
	r := request{method: http.MethodPatch, path: deploymentPath, keyed: true}
	_, err := c.send(ctx, r, api.AppliedObjects{Applied: applied}, nil)
	return err
}

// DryRun validates changes to rules and lists together, and optionally backtests them. It stores nothing.
func (c *Client) DryRun(ctx context.Context, d *domain.DryRun) (result domain.DryRunResult, err error) {
	r := request{method: http.MethodPost, path: deploymentPath + "/dry-run", repeatable: true, large: true, reads: true}
	_, err = c.send(ctx, r, d, &result)
	return result, err
}
