package client

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// AuditFilter selects entries of the audit log. Zero fields match everything.
type AuditFilter struct {
	Space  string    // a slug
	Actor  domain.ID // an account or an API key
	Action string    // an action such as "ticket.decide", or a noun such as "ticket"
	Target string    // the ID or name of a target, or the ID of the affected person
	Text   string    // words that must all occur in the entry
	Since  time.Time // inclusive
	Until  time.Time // exclusive
}

// AuditLog lists staff actions, newest first. A space's operators get only that space's entries.
func (c *Client) AuditLog(ctx context.Context, f AuditFilter, p Page) (List[api.AuditEntry], error) {
	query := url.Values{"space": {f.Space}, "action": {f.Action}, "target": {f.Target}, "q": {f.Text}}
	if !f.Actor.IsZero() {
		query.Set("actor", f.Actor.String())
	}
	for name, t := range map[string]time.Time{"since": f.Since, "until": f.Until} {
		if !t.IsZero() {
			query.Set(name, t.UTC().Format(time.RFC3339Nano))
		}
	}
	return list[api.AuditEntry](ctx, c, "/api/audit", query, p)
}

// AuditCheckpoint returns a signed checkpoint of the audit log's current state.
func (c *Client) AuditCheckpoint(ctx context.Context) (signed api.AuditCheckpoint, err error) {
	_, err = c.get(ctx, "/api/audit/checkpoint", nil, &signed)
	return signed, err
}

// ExportAudit streams the whole audit log as JSON Lines. The export is complete only if its last line is an
// [api.AuditCheckpoint]. The caller closes the stream.
func (c *Client) ExportAudit(ctx context.Context) (io.ReadCloser, error) {
	return c.downloadRenewing(ctx, request{method: http.MethodGet, path: "/api/audit/export"})
}
