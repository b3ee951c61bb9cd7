// Package export streams the content of a space or of the whole server as JSON Lines, and imports those records again.
// docs/guides/exporting.md describes the format.
package export

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"strconv"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// stepTimeout limits each call to a service and each write to the client. An export as a whole has no time limit.
const stepTimeout = time.Minute

// Handlers serve exports and their import.
type Handlers struct {
	*web.Web
	content *content.Handlers
}

// New returns the handlers.
func New(w *web.Web, c *content.Handlers) *Handlers { return &Handlers{w, c} }

// Export streams the space that ?space= names, or else the whole server.
func (g *Handlers) Export(c *edge.Call) error {
	e, err := g.newExporter(c)
	if err != nil {
		return domain.Wrap("export.Export", err)
	}
	if c.IsHead() {
		c.SetContentType("application/x-ndjson")
		return nil
	}
	checkRole, done, err := g.WhileInSpace(c)
	if err != nil {
		return err
	}
	c.AuditDetail("wholeServer", strconv.FormatBool(e.wholeServer))
	c.AuditDetail("emails", strconv.FormatBool(e.emails))
	if err := cmp.Or(c.SetWriteDeadline(time.Time{}), c.AuditNow()); err != nil {
		done()
		return domain.Wrap("export.Export", err)
	}
	g.Audit(c, slog.LevelWarn, "export started", c.Who.User, slog.String("space", c.Slug()),
		slog.Bool("wholeServer", e.wholeServer), slog.Bool("emails", e.emails))
	c.SetContentType("application/x-ndjson")
	c.Response.Header.Set("Content-Disposition",
		fmt.Sprintf(`attachment; filename="%s-%s.jsonl"`, cmp.Or(c.Slug(), "ticketing"), c.At.Format(time.DateOnly)))
	c.SetConnectionClose()
	request, conn := edge.RequestID(c.RequestCtx), c.Conn()
	c.SetBodyStreamWriter(func(w *bufio.Writer) {
		defer done()
		e.out, e.encoder, e.checkRole = w, json.NewEncoder(w), checkRole
		e.extendDeadline = func() error { return conn.SetWriteDeadline(time.Now().Add(stepTimeout)) }
		// SideBySide recovers from a panic. The status is already sent, so the client notices a failure by the missing
		// last line.
		if err := g.SideBySide(1, func(int) error { return e.run() })[0]; err != nil {
			g.Log.Warn("export interrupted", "request", request, "error", err.Error())
		}
	})
	return nil
}

func (g *Handlers) newExporter(c *edge.Call) (*exporter, error) {
	if g.Services.Exports == nil {
		return nil, domain.Errorf(domain.Unavailable, "Exports are not available on this node.")
	}
	named, err := c.Query("space")
	emails, failed := c.Query("emails")
	if err = cmp.Or(err, failed); err != nil {
		return nil, err
	}
	if emails != "" && emails != "true" && emails != "false" {
		return nil, domain.InvalidField("emails", "The value must be true or false.")
	}
	e := &exporter{g: g, at: c.At, wholeServer: named == "" && c.Space == nil, spaces: []*domain.Space{c.Space},
		users: map[domain.ID]bool{}}
	// Accounts belong to the server, so the operators of a space do not get their addresses.
	e.emails = emails != "false" && c.Who.Principal().Operates(domain.FirstSpace)
	reach := edge.Reach{All: e.wholeServer, Spaces: []string{c.Slug()}}
	if e.wholeServer {
		others, err := c.Spaces()
		if err != nil {
			return nil, err
		}
		for i := range others {
			e.spaces = append(e.spaces, &others[i])
		}
	}
	if err := g.Services.Exports.AwaitCurrent(c.Context()); err != nil {
		return nil, err
	}
	totals, err := c.TotalsIn(reach)
	for _, byStatus := range []map[string]uint64{totals.Posts, totals.Comments} {
		for _, n := range byStatus {
			e.items += int(n)
		}
	}
	return e, err
}

// exporter writes one export. Its memory grows with the number of users, but not with the content.
type exporter struct {
	g           *Handlers
	at          time.Time
	spaces      []*domain.Space // nil is the default space
	wholeServer bool
	emails      bool
	items       int

	out            *bufio.Writer
	encoder        *json.Encoder
	extendDeadline func() error
	checkRole      func() error
	checked        time.Time // when checkAccess last began
	written        int
	users          map[domain.ID]bool // already written
}

// step calls a service with a timeout.
func step[T any](call func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()
	return call(ctx)
}

func (e *exporter) run() error {
	e.encoder.SetEscapeHTML(false)
	err := e.write(&api.Record{Type: api.RecordExport, Version: api.ExportVersion, Items: e.items, CreatedAt: e.at})
	for _, space := range e.spaces {
		if err == nil {
			err = e.writeSpace(space)
		}
	}
	if err == nil && e.wholeServer {
		err = e.writeOtherUsers()
	}
	if err = cmp.Or(err, e.out.Flush()); err == nil {
		err = e.checkAccess()
	}
	if err == nil {
		err = e.markExported()
	}
	if err != nil {
		return err
	}
	return cmp.Or(e.write(&api.Record{Type: api.RecordEnd, Records: e.written - 1}), e.out.Flush())
}

// markExported allows deleting the spaces. It precedes the last line, so a client that has that line can delete at
// once.
func (e *exporter) markExported() error {
	for _, space := range e.spaces {
		if space == nil || !e.g.Knows(domain.Format6) {
			continue
		}
		_, err := step(func(ctx context.Context) (any, error) {
			return nil, e.g.Services.SpaceDeletion.MarkExported(ctx, space.Slug, e.at)
		})
		if err != nil { // also if the space was deleted meanwhile, which leaves the export incomplete
			return err
		}
	}
	return nil
}

// write writes a record, after the users that it refers to.
func (e *exporter) write(r *api.Record) error {
	err := cmp.Or(e.writeUserOnce(r.Author), e.writeUserOnce(r.User))
	for i := range r.Decisions {
		err = cmp.Or(err, e.writeUserOnce(r.Decisions[i].By))
	}
	if err == nil {
		err = e.checkAccess()
	}
	if err == nil && e.written%100 == 0 {
		err = e.extendDeadline()
	}
	if err != nil {
		return err
	}
	e.written++
	return e.encoder.Encode(r)
}

func (e *exporter) writeUserOnce(id domain.ID) error {
	if id.IsZero() || e.users[id] {
		return nil
	}
	u, err := step(func(ctx context.Context) (domain.User, error) {
		if u, err := e.g.Services.Query.User(ctx, id); domain.KindOf(err) != domain.NotFound {
			return u, err
		}
		return e.g.Services.Users.User(ctx, id) // the account is newer than the export
	})
	if domain.KindOf(err) == domain.NotFound { // lost in a recovery
		u, err = domain.User{ID: id, Name: domain.RemovedName}, nil
	}
	if err != nil {
		return err
	}
	e.users[id] = true
	return e.write(userRecord(&u, e.emails))
}

// writeOtherUsers writes the accounts that no other record refers to.
func (e *exporter) writeOtherUsers() error {
	for after := (domain.ID{}); ; {
		page, err := e.g.Services.Exports.AllUsers(context.Background(), after)
		for i := range page {
			if after = page[i].ID; err == nil && !e.users[after] && !page[i].Removed {
				err = e.write(userRecord(&page[i], e.emails))
			}
		}
		if err != nil || len(page) == 0 {
			return err
		}
	}
}
