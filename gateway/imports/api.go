// Package imports handles the records of imports, their undo, and the upload flow of the admin area.
//
// An uploaded file is stored in the control service, so every node can serve every step. The control leader previews,
// imports and undoes in the background. All three jobs are idempotent, and a new leader runs an unfinished one again,
// unless it was interrupted too often.
package imports

import (
	"log/slog"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serves the imports API and its pages.
type Handlers struct {
	*web.Web
	content *content.Handlers
}

// New returns the handlers.
func New(w *web.Web, c *content.Handlers) *Handlers { return &Handlers{w, c} }

// Start records an import whose rows the caller sends to POST /api/import.
func (g *Handlers) Start(c *edge.Call) error {
	var in api.NewImport
	if err := c.JSON(&in); err != nil {
		return err
	}
	if err := c.SelectSpace(""); err != nil {
		return err
	}
	im, err := g.start(c, in, nil)
	if err != nil {
		return err
	}
	c.SetLocation("/api/imports/", im.ID)
	return c.Reply(http.StatusCreated, &im)
}

func (g *Handlers) start(c *edge.Call, in api.NewImport, file []byte) (domain.Import, error) {
	meta := c.RetryMeta()
	record := domain.Import{
		ID:     c.NewID(0, meta),
		By:     c.Caller.User,
		Space:  c.Slug(),
		Name:   domain.ImportedTitle(in.Name),
		Format: domain.ImportedTitle(in.Format),
		Source: domain.ImportedTitle(in.Source),
	}
	if record.Name == "" {
		return record, domain.InvalidField("name", "Enter a name for the import, such as that of the file.")
	}
	im, err := g.Services.Imports.StartImport(c.Context(), meta, record, file)
	return im, domain.Wrap("imports.start", err)
}

// List returns the imports of all spaces.
func (g *Handlers) List(c *edge.Call) error {
	all, err := g.list(c)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, &api.List[domain.Import]{Items: edge.OrEmpty(all)})
}

func (g *Handlers) list(c *edge.Call) ([]domain.Import, error) {
	all, err := g.Services.Imports.Imports(c.Context(), false)
	for i := range all {
		all[i].State = all[i].StateAt(c.At)
	}
	return all, domain.Wrap("imports.list", err)
}

// Get returns one import.
func (g *Handlers) Get(c *edge.Call) error {
	im, err := g.find(c)
	return c.Respond(&im, err)
}

func (g *Handlers) find(c *edge.Call) (domain.Import, error) {
	im, err := g.findStored(c)
	im.State = im.StateAt(c.At)
	return im, err
}

// findStored is find with the stored state, which tells a failed import from a failed undo.
func (g *Handlers) findStored(c *edge.Call) (domain.Import, error) {
	id, err := c.ID("id")
	if err != nil {
		return domain.Import{}, edge.NotFound()
	}
	im, err := g.Services.Imports.Import(c.Context(), id)
	return im, domain.Wrap("imports.find", err)
}

// Finish marks an import as complete.
func (g *Handlers) Finish(c *edge.Call) error {
	im, err := g.find(c)
	if err == nil && im.Size == 0 && (im.State == domain.ImportRunning || im.State == domain.ImportInterrupted) {
		err = g.recountCreated(c.Context(), im.ID)
	}
	if err != nil {
		return err
	}
	return g.reply(c, domain.ImportFinish)
}

// Undo starts to undo an import.
func (g *Handlers) Undo(c *edge.Call) error { return g.reply(c, domain.ImportUndo) }

func (g *Handlers) reply(c *edge.Call, action domain.ImportAction) error {
	im, err := g.change(c, domain.ChangeImport{Action: action})
	return c.Respond(&im, err)
}

// change applies an action to the import in the path.
func (g *Handlers) change(c *edge.Call, cmd domain.ChangeImport) (domain.Import, error) {
	im, err := g.find(c)
	if err != nil {
		return im, err
	}
	cmd.Meta = c.FreshMeta()
	cmd.ID = im.ID
	if im, err = g.Services.Imports.ChangeImport(c.Context(), cmd); err != nil {
		return im, domain.Wrap("imports.change", err)
	}
	switch id := slog.String("import", im.ID.String()); cmd.Action {
	case domain.ImportConfirm:
		g.Audit(c, slog.LevelInfo, "import confirmed", c.Caller.User, id)
	case domain.ImportUndo:
		g.Audit(c, slog.LevelInfo, "import undo started", c.Caller.User, id)
	}
	return im, nil
}

// PlanUndo says what undoing an import would do.
func (g *Handlers) PlanUndo(c *edge.Call) error {
	_, plan, err := g.plan(c)
	return c.Respond(&plan, err)
}

func (g *Handlers) plan(c *edge.Call) (im domain.Import, plan domain.ImportUndoPlan, err error) {
	if im, err = g.find(c); err == nil {
		plan, err = g.Services.ImportUndoer.PlanUndo(c.Context(), im.ID)
	}
	return im, plan, err
}
