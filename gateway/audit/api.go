// Package audit serves the audit log: its search, its signed checkpoints and its export. Package edge records the
// actions.
package audit

import (
	"bufio"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/auditlog"
)

const (
	maxFilterLength = 200 // bytes of a filter's value
	exportBatch     = 500 // entries per query
)

// Handlers serves the audit log. The routes are in package gateway.
type Handlers struct{ *web.Web }

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{w} }

// filterValues returns the filter parameters that the request sets.
func filterValues(c *edge.Call) (url.Values, error) {
	values := url.Values{}
	for _, name := range []string{"space", "actor", "action", "target", "q", "since", "until"} {
		value, err := c.Query(name)
		if err != nil {
			return values, err
		}
		if value = strings.TrimSpace(value); value != "" {
			values.Set(name, value)
		}
	}
	return values, nil
}

// parseFilter reads every filter except the space.
func parseFilter(values url.Values) (domain.AuditFilter, error) {
	var faults domain.Fields
	f := domain.AuditFilter{Action: values.Get("action"), Target: values.Get("target"), Text: values.Get("q")}
	for _, name := range []string{"action", "target", "q"} {
		if len(values.Get(name)) > maxFilterLength {
			faults.Add(name, "Use at most %d bytes.", maxFilterLength)
		}
	}
	if f.Actor.UnmarshalText([]byte(values.Get("actor"))) != nil {
		faults.Add("actor", "This is not a valid ID.")
	}
	// A date stands for its start, plus the given number of days.
	timestamp := func(name string, days int) time.Time {
		if day, err := time.Parse(time.DateOnly, values.Get(name)); err == nil {
			return day.AddDate(0, 0, days)
		}
		t, err := time.Parse(time.RFC3339, values.Get(name))
		if err != nil && values.Has(name) {
			faults.Add(name, "Use a date or an RFC 3339 timestamp, such as 2026-01-31 or 2026-01-31T12:00:00Z.")
		}
		return t
	}
	f.Since = timestamp("since", 0)
	f.Until = timestamp("until", 1)
	return f, faults.Err()
}

// results is a page of entries.
type results struct {
	entries []api.AuditEntry
	page    domain.Page
	next    string // the cursor
}

// search returns the entries that match the filters, in the spaces that the caller operates.
func (g *Handlers) search(c *edge.Call, values url.Values) (r results, err error) {
	reach, err := c.SelectedSpaces(edge.Operator)
	if err != nil {
		return r, err
	}
	f, err := parseFilter(values)
	if err != nil {
		return r, err
	}

	scope := "audit?" + values.Encode()
	r.page, err = c.Page(scope)
	if err != nil {
		return r, err
	}
	if !reach.Any() {
		return r, err
	}
	f.Spaces = reach.Spaces
	before, _ := strconv.ParseInt(r.page.After, 10, 64) // the cursor is signed; the first page has none
	if before == 0 {
		g.Services.Audit.AwaitAudit(c.Context())
	}
	found, err := g.Services.Audit.SearchAudit(c.Context(), f, before, r.page.Limit)
	for i := range found.Entries {
		r.entries = append(r.entries, entryOf(&found.Entries[i]))
	}
	if found.Before > 0 {
		r.next = c.Next(scope, strconv.FormatInt(found.Before, 10))
	}
	return r, domain.Wrap("audit.search", err)
}

func entryOf(e *domain.AuditEntry) api.AuditEntry {
	out := api.AuditEntry{
		Index:   e.Index,
		At:      e.At,
		Action:  e.Action,
		Via:     e.Via,
		Space:   e.Space,
		Actor:   api.AuditActor{ID: e.Actor, Name: e.ActorName},
		Person:  e.Person,
		Details: e.Details,
		Target:  api.AuditTarget{Type: e.TargetType, ID: e.Target},
		Erased:  e.SubjectSeal.Erased(),
	}
	if erased := len(e.ErasedNames) + len(e.ErasedSubjects); erased > 0 {
		out.Details = map[string]string{"entries": strconv.Itoa(erased)}
	}
	return out
}

// List returns entries, newest first.
func (g *Handlers) List(c *edge.Call) error {
	values, err := filterValues(c)
	if err != nil {
		return err
	}
	r, err := g.search(c, values)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, &api.List[api.AuditEntry]{Items: edge.OrEmpty(r.entries), Next: r.next})
}

func (g *Handlers) checkpoint(c *edge.Call) (api.AuditCheckpoint, error) {
	state, err := g.Services.Audit.ReadAudit(c.Context(), 0, 0)
	if err != nil {
		return api.AuditCheckpoint{}, domain.Wrap("audit.checkpoint", err)
	}
	signed, err := auditlog.Sign(g.Keys.Secret(), &state)
	return signed, domain.Wrap("audit.checkpoint", err)
}

// Checkpoint returns a signed checkpoint of the log's current state.
func (g *Handlers) Checkpoint(c *edge.Call) error {
	g.Services.Audit.AwaitAudit(c.Context())
	signed, err := g.checkpoint(c)
	return c.Respond(&signed, err)
}

// Export streams the whole log with a signed checkpoint.
func (g *Handlers) Export(c *edge.Call) error {
	c.SetContentType("application/x-ndjson")
	if c.IsHead() {
		return nil
	}
	g.Services.Audit.AwaitAudit(c.Context())
	done, err := g.WatchAccess(c)
	if err != nil {
		return err
	}

	if err := c.AuditNow(); err != nil {
		done()
		return domain.Wrap("audit.Export", err)
	}
	c.Response.Header.Set("Content-Disposition",
		fmt.Sprintf(`attachment; filename="audit-%s.jsonl"`, c.At.Format(time.DateOnly)))
	c.SetConnectionClose()
	request := edge.RequestID(c.RequestCtx)
	read := func(from int64) (domain.AuditRange, error) {
		ctx, cancel := context.WithTimeout(context.Background(), g.Config.RequestTimeout)
		defer cancel()
		return g.Services.Audit.ReadAudit(ctx, from, exportBatch)
	}
	c.SetBodyStreamWriter(func(w *bufio.Writer) {
		defer done()
		// RunConcurrently recovers from a panic. The client notices a failure by the missing checkpoint.
		if err := g.RunConcurrently(1, func(int) error {
			return auditlog.Export(w, g.Keys.Secret(),
				read)
		})[0]; err != nil {
			g.Log.Warn("audit log export interrupted", "request", request, "error", err.Error())
		}
	})
	return nil
}
