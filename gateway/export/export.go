// Package export streams the content of a space or of the whole server as JSON Lines, and imports those records again.
// docs/reference/import-export.md describes the format.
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
	"ticketing/gateway/branding"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// stepTimeout limits each call to a service. An export as a whole has no time limit.
const stepTimeout = time.Minute

// Handlers serve exports and their import.
type Handlers struct {
	*web.Web
	content  *content.Handlers
	branding *branding.Handlers
}

// New returns the handlers.
func New(w *web.Web, c *content.Handlers, b *branding.Handlers) *Handlers { return &Handlers{w, c, b} }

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
	checkRole, done, err := g.WatchSpaceAccess(c)
	if err != nil {
		return err
	}
	c.AuditDetail("wholeServer", strconv.FormatBool(e.wholeServer))
	c.AuditDetail("emails", strconv.FormatBool(e.emails))
	if err := c.AuditNow(); err != nil {
		done()
		return domain.Wrap("export.Export", err)
	}
	g.Audit(c, slog.LevelWarn, "export started", c.Caller.User, slog.String("space", c.Slug()),
		slog.Bool("wholeServer", e.wholeServer), slog.Bool("emails", e.emails))
	c.SetContentType("application/x-ndjson")
	c.Response.Header.Set("Content-Disposition",
		fmt.Sprintf(`attachment; filename="%s-%s.jsonl"`, cmp.Or(c.Slug(), "ticketing"), c.At.Format(time.DateOnly)))
	c.SetConnectionClose()
	request := edge.RequestID(c.RequestCtx)
	c.SetBodyStreamWriter(func(w *bufio.Writer) {
		defer done()
		e.out = w
		e.encoder = json.NewEncoder(w)
		e.checkRole = checkRole
		// RunConcurrently recovers from a panic. The status is already sent, so the client notices a failure by the
		// missing last line.
		if err := g.RunConcurrently(1, func(int) error { return e.run() })[0]; err != nil {
			g.Log.Warn("export interrupted", "request", request, "error", err.Error())
		}
	})
	return nil
}

func (g *Handlers) newExporter(c *edge.Call) (*exporter, error) {
	named, err := c.Query("space")
	emails, failed := c.Query("emails")
	version, unknown := requestedVersion(c)
	if err = cmp.Or(err, failed, unknown); err != nil {
		return nil, err
	}
	if emails != "" && emails != "true" && emails != "false" {
		return nil, domain.InvalidField("emails", "The value must be true or false.")
	}
	e := &exporter{
		g:               g,
		at:              c.At,
		wholeServer:     named == "" && c.Space == nil,
		spaces:          []*domain.Space{c.Space},
		version:         version,
		serverOperator:  c.Caller.Principal().Operates(domain.FirstSpace),
		users:           map[domain.ID]bool{},
		deleters:        map[domain.ID]bool{},
		strikesAt:       map[domain.ID]time.Time{},
		serverSanctions: map[domain.ID][]domain.Sanction{},
		caller:          c.Caller.User,
	}
	// Accounts belong to the server, so the operators of a space do not get their addresses.
	e.emails = emails != "false" && e.serverOperator
	reach := edge.SpaceSet{All: e.wholeServer, Spaces: []string{c.Slug()}}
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

// exporter writes one export. Its memory grows with the number of users and their sanctions, but not with the content.
type exporter struct {
	g           *Handlers
	at          time.Time
	spaces      []*domain.Space // nil is the default space
	wholeServer bool
	emails      bool
	items       int
	version     int

	caller         domain.ID
	serverOperator bool                     // the caller may see what was decided about accounts
	categories     domain.Categories        // as the export lists them
	exported       map[string]*domain.Space // by slug; the default space is the zero value

	out       *bufio.Writer
	encoder   *json.Encoder
	checkRole func() error
	checked   time.Time // when checkAccess last began
	written   int
	queue     contentQueue
	users     map[domain.ID]bool // already written
	deleters  map[domain.ID]bool // the authors of deleted content
	// strikesAt has the start of an author's oldest automatic sanction. The strikes that counted then keep it in force.
	strikesAt       map[domain.ID]time.Time
	serverSanctions map[domain.ID][]domain.Sanction // by author
}

// step calls a service with a timeout.
func step[T any](call func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()
	return call(ctx)
}

func (e *exporter) run() error {
	e.encoder.SetEscapeHTML(false)
	err := e.write(&api.Record{
		Type:       api.RecordExport,
		Version:    e.version,
		Items:      e.items,
		AllSpaces:  e.wholeServer,
		CreatedAt:  e.at,
		ExportedBy: e.caller,
	})
	// Sanctions precede content, so that they apply before an import shows anything.
	parts := []func() error{e.writeSpaces, e.writeSanctions, e.writeContent, e.writeDeletedPosts, e.writeStrikes,
		e.writeAuthorNotes, e.writeAuthorLabels, e.writeOtherUsers, e.writePreferences, e.writeDeletedUsers,
		e.writeHashLists}
	if e.version == 1 {
		parts = []func() error{e.writeSpaces, e.writeContent, e.writeOtherUsers}
	}
	for _, write := range parts {
		if err == nil {
			err = write()
		}
	}

	// Flush even after a failure, so that the client receives the records that were complete.
	flushErr := e.out.Flush()
	if err := cmp.Or(err, flushErr); err != nil {
		return err
	}

	if err := e.checkAccess(); err != nil {
		return err
	}
	if err := e.markExported(); err != nil {
		return err
	}
	if err := e.write(&api.Record{Type: api.RecordEnd, Records: e.written - 1}); err != nil {
		return err
	}
	return e.out.Flush()
}

// markExported allows deleting the spaces. It precedes the last line, so a client that has that line can delete at
// once.
func (e *exporter) markExported() error {
	for _, space := range e.spaces {
		if space == nil {
			continue
		}
		_, err := step(func(ctx context.Context) (any, error) {
			return nil, e.g.Services.Spaces.MarkExported(ctx, space.Slug, e.at)
		})
		if err != nil { // also if the space was deleted meanwhile, which leaves the export incomplete
			return err
		}
	}
	return nil
}

// write writes a record, after the users that it refers to.
func (e *exporter) write(r *api.Record) error {
	if e.version == 1 && r.AuthorDeleted { // every post needs an author in that version
		r.Author = e.caller
	}
	if e.version == 1 && !toVersion1(r) {
		return nil
	}
	for _, user := range r.UserRefs() {
		if err := e.writeUserOnce(*user); err != nil {
			return err
		}
	}

	if len(r.ImageRefs()) > 0 {
		defer func() { // the caller keeps a page of records
			r.Images = nil
			r.PublishedImages = nil
		}()
		if err := e.loadImages(r); err != nil {
			return err
		}
	}

	if err := e.checkAccess(); err != nil {
		return err
	}

	e.written++
	return e.encoder.Encode(r)
}
