package cluster

import (
	"log/slog"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// DeadLetters lists the events that services failed to process.
func (g *Handlers) DeadLetters(c *edge.Call) error {
	limit, err := c.Limit()
	if err != nil {
		return err
	}
	letters, err := g.Services.Cluster.DeadLetters(c.Context(), limit)
	if err != nil {
		return domain.Wrap("gateway.deadLetters", err)
	}
	return c.Reply(200, api.List[domain.DeadLetter]{Items: edge.OrEmpty(letters)})
}

// Redeliver delivers a dead letter to its service again.
func (g *Handlers) Redeliver(c *edge.Call) error {
	s, _ := c.UserValue("letter").(string)
	id, err := domain.ParseLetterID(s)
	if err != nil {
		return edge.NotFound()
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	if err := g.Services.Cluster.Redeliver(c.Context(), domain.Redeliver{
		Meta:   meta,
		By:     c.Caller.Principal(),
		Letter: id,
	}); err != nil {
		return domain.Wrap("gateway.redeliver", err)
	}
	g.Audit(c, slog.LevelWarn, "event delivered again", c.Caller.User, slog.String("letter", id.String()))
	c.SetStatusCode(204)
	return nil
}
