package client

import (
	"context"
	"net/http"

	"ticketing/domain"
)

// Explanation says why rules stopped the item of a decision. It is for moderators of the item's space.
func (c *Client) Explanation(ctx context.Context, decision domain.ID) (e domain.Explanation, err error) {
	_, err = c.get(ctx, "/api/decisions/"+decision.String()+"/explanation", nil, &e)
	return e, err
}

// CancelExplanation cancels the caller's running [Client.Explanation] of a decision.
func (c *Client) CancelExplanation(ctx context.Context, decision domain.ID) error {
	r := request{method: http.MethodDelete, path: "/api/decisions/" + decision.String() + "/explanation"}
	_, err := c.send(ctx, r, nil, nil)
	return err
}

// OverturnedDecisions ranks the words and conditions behind the recent decisions that moderators overturned.
func (c *Client) OverturnedDecisions(ctx context.Context) (r domain.OverturnedReport, err error) {
	_, err = c.get(ctx, "/api/overturned-decisions", nil, &r)
	return r, err
}
