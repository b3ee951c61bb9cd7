package client

import (
	"context"
	"net/url"

	"ticketing/api"
)

// Statistics holds activity counts by day or by week.
type Statistics = api.Statistics

// Statistics returns activity counts, grouped by "day" or "week". It requires the moderator role.
func (c *Client) Statistics(ctx context.Context, by string) (Statistics, error) {
	var out Statistics
	_, err := c.get(ctx, "/api/statistics", url.Values{"by": {by}}, &out)
	return out, err
}
