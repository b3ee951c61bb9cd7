package client

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// NewImport describes an import for [Client.StartImport].
type NewImport = api.NewImport

// Import sends rows into [Options.Space], and returns a result for each, in order. Sending the same rows again changes
// nothing. The rows cannot be undone: use [Client.StartImport] and [Client.ImportInto] for that.
func (c *Client) Import(ctx context.Context, rows []Row) ([]RowResult, error) {
	return c.sendRows(ctx, "/api/import", nil, rows)
}

// ImportInto is [Client.Import] for the rows of a recorded import.
func (c *Client) ImportInto(ctx context.Context, id domain.ID, rows []Row) ([]RowResult, error) {
	return c.sendRows(ctx, "/api/import", url.Values{"import": {id.String()}}, rows)
}

// PreviewImport returns the results that [Client.Import] would return, and changes nothing.
func (c *Client) PreviewImport(ctx context.Context, rows []Row) ([]RowResult, error) {
	return c.sendRows(ctx, "/api/import/preview", nil, rows)
}

func (c *Client) sendRows(ctx context.Context, path string, query url.Values, rows []Row) ([]RowResult, error) {
	var body bytes.Buffer
	e := json.NewEncoder(&body)
	e.SetEscapeHTML(false)
	for i := range rows {
		if err := e.Encode(&rows[i]); err != nil {
			return nil, err
		}
	}

	var out struct {
		Items []RowResult `json:"items"`
	}
	r := request{
		method:     http.MethodPost,
		path:       path,
		query:      query,
		media:      "application/x-ndjson",
		body:       body.Bytes(),
		repeatable: true,
	}
	if _, err := c.call(ctx, r, &out); err != nil {
		return nil, err
	}
	if len(out.Items) != len(rows) {
		return nil, fmt.Errorf("the server returned results for %d of %d rows", len(out.Items), len(rows))
	}
	return out.Items, nil
}

// StartImport records an import into [Options.Space], or resumes the caller's unfinished one with the same description.
func (c *Client) StartImport(ctx context.Context, in NewImport) (im domain.Import, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/imports", repeatable: true}, in, &im)
	return im, err
}

// FinishImport marks an import as complete. The record of an import that changed nothing is deleted.
func (c *Client) FinishImport(ctx context.Context, id domain.ID) (domain.Import, error) {
	return c.changeImport(ctx, id, "finish")
}

// UndoImport starts to delete what an import created. [Client.ImportByID] shows the progress.
func (c *Client) UndoImport(ctx context.Context, id domain.ID) (domain.Import, error) {
	return c.changeImport(ctx, id, "undo")
}

func (c *Client) changeImport(ctx context.Context, id domain.ID, action string) (im domain.Import, err error) {
	r := request{method: http.MethodPost, path: "/api/imports/" + id.String() + "/" + action, repeatable: true}
	_, err = c.call(ctx, r, &im)
	return im, err
}

// PlanImportUndo says what [Client.UndoImport] would delete and keep.
func (c *Client) PlanImportUndo(ctx context.Context, id domain.ID) (plan domain.ImportUndoPlan, err error) {
	_, err = c.get(ctx, "/api/imports/"+id.String()+"/undo", nil, &plan)
	return plan, err
}

// Imports lists the imports of all spaces, newest first.
func (c *Client) Imports(ctx context.Context) ([]domain.Import, error) {
	l, err := list[domain.Import](ctx, c, "/api/imports", nil, Page{})
	return l.Items, err
}

// ImportByID returns the record of an import.
func (c *Client) ImportByID(ctx context.Context, id domain.ID) (im domain.Import, err error) {
	_, err = c.get(ctx, "/api/imports/"+id.String(), nil, &im)
	return im, err
}
