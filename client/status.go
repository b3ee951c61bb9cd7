package client

import (
	"context"
	"net/http"

	"ticketing/domain"
)

// Status returns the results of the server's health checks. A failing check is not an error.
func (c *Client) Status(ctx context.Context) (report domain.HealthReport, err error) {
	_, err = c.call(ctx, request{method: http.MethodGet, path: "/api/status"}, &report)
	return report, err
}

// A TestEmail is the result of [Client.SendTestEmail].
type TestEmail struct {
	To       string `json:"to"`
	Accepted bool   `json:"accepted"`        // by the SMTP server
	Error    string `json:"error,omitempty"` // why it was not accepted
}

// SendTestEmail sends an email to the signed-in operator, and waits for the SMTP server's reply.
func (c *Client) SendTestEmail(ctx context.Context) (result TestEmail, err error) {
	_, err = c.call(ctx, request{method: http.MethodPost, path: "/api/status/test-email"}, &result)
	return result, err
}
