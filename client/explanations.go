package client

import (
	"context"

	"ticketing/domain"
)

// Explanation says why rules stopped the item of a decision. It is for moderators of the item's space.
func (c *Client) Explanation(ctx context.Context, decision domain.ID) (e domain.Explanation, err error) {
	_, err = c.get(ctx, "/api/decisions/"+decision.String()+"/explanation", nil, &e)
	return e, err
}

// OverturnedDecisions ranks the words and conditions behind the recent decisions that moderators overturned.
func (c *Client) OverturnedDecisions(ctx context.Context) (r domain.OverturnedReport, err error) {
	_, err = c.get(ctx, "/api/overturned-decisions", nil, &r)
	return r, err
}
