package client

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
)

// ExportOptions select what [Client.ExportContent] returns.
type ExportOptions struct {
	// Space is a slug, or "-" for the default space. Empty means the whole server.
	Space string
	// OmitEmails leaves out email addresses. Only server operators get them otherwise.
	OmitEmails bool
	// Version is that of the format. 0 means [api.ExportVersion].
	Version int
}

// ExportContent streams content as JSON Lines, one [api.Record] per line. An export is complete only if its last record
// has the type [api.RecordEnd]. The caller closes the stream.
func (c *Client) ExportContent(ctx context.Context, o ExportOptions) (io.ReadCloser, error) {
	r := request{method: http.MethodGet, path: "/api/export", query: url.Values{}}
	r.query.Set("version", strconv.Itoa(cmp.Or(o.Version, api.ExportVersion)))
	if o.Space != "" {
		r.query.Set("space", o.Space)
	}
	if o.OmitEmails {
		r.query.Set("emails", "false")
	}
	return c.downloadRenewing(ctx, r)
}

// ImportRecords stores up to [api.MaxRecords] records of an export, and returns a result for each. Repeating it adds
// nothing. id is an import from [Client.StartImport], which makes the records undoable, or zero.
func (c *Client) ImportRecords(ctx context.Context, id domain.ID, records []api.Record) ([]api.RecordResult, error) {
	return c.sendRecords(ctx, api.RecordBatch{Import: id, Records: records})
}

// PreviewRecords predicts the results of [Client.ImportRecords] for users, posts and comments, and stores nothing.
func (c *Client) PreviewRecords(ctx context.Context, records []api.Record) ([]api.RecordResult, error) {
	return c.sendRecords(ctx, api.RecordBatch{Records: records, DryRun: true})
}

func (c *Client) sendRecords(ctx context.Context, in api.RecordBatch) ([]api.RecordResult, error) {
	var out api.List[api.RecordResult]
	r := request{method: http.MethodPost, path: "/api/import/records", repeatable: true}
	if _, err := c.send(ctx, r, in, &out); err != nil {
		return nil, err
	}
	if len(out.Items) != len(in.Records) {
		return nil, fmt.Errorf("the server returned results for %d of %d records", len(out.Items), len(in.Records))
	}
	return out.Items, nil
}

// DeleteSpace permanently deletes a space that has been exported. Access ends at once, and the data is erased in the
// background.
func (c *Client) DeleteSpace(ctx context.Context, slug string) error {
	r := request{method: http.MethodDelete, path: spacePath(slug), query: url.Values{"confirm": {slug}}, keyed: true}
	_, err := c.call(ctx, r, nil)
	return err
}
