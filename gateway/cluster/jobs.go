package cluster

import (
	"log/slog"
	"net/http"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// RetryJob gives a stopped background job new attempts.
func (g *Handlers) RetryJob(c *edge.Call) error {
	err := g.retryJob(c)
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}

// RetryJobForm is RetryJob for the overview page.
func (g *Handlers) RetryJobForm(c *edge.Call) error {
	if err := g.retryJob(c); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, "/admin", "job-retried")
}

func (g *Handlers) retryJob(c *edge.Call) error {
	id, _ := c.UserValue("job").(string)
	id = strings.Clone(id) // the path's text does not outlive the request
	if err := g.Services.Jobs.RetryJob(c.Context(), id); err != nil {
		return domain.Wrap("cluster.retryJob", err)
	}
	g.Audit(c, slog.LevelWarn, "stopped job retried", c.Caller.User, slog.String("job", id))
	return nil
}
