package client

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"net/http"
	"net/url"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
)

// The types of image hash lists.
type (
	HashList         = api.HashList
	HashListSettings = api.HashListSettings
	HashListVersion  = api.HashListVersion
	ChangedHashes    = api.ChangedHashes
)

// HashChange is the request of [Client.ChangeHashes].
type HashChange struct {
	Mode domain.HashMode // the default is add
	// Hashes has at most [api.MaxHashesPerRequest] entries. If File is set, it is ignored.
	Hashes []domain.ImageHash
	// File is a list with one hash per line, or an image, of at most 10 MiB.
	File []byte
	Type domain.HashType // of the lines in File that have no type; the default is PDQ, except for sha256sum's output
	Skip bool            // skip the invalid lines in File instead of failing
	ETag string          // if set, the list must have this version
	// Unconfirmed includes the lines in File that have ThreatExchange's category INVESTIGATION_SEED or DISPUTED.
	Unconfirmed bool
}

func hashListPath(name string) string { return "/api/hash-lists/" + url.PathEscape(name) }

// HashLists returns the image hash lists that apply to the client's space.
func (c *Client) HashLists(ctx context.Context) ([]HashList, error) {
	l, err := list[HashList](ctx, c, "/api/hash-lists", nil, Page{})
	return l.Items, err
}

// HashList returns a list with its latest versions.
func (c *Client) HashList(ctx context.Context, name string) (l HashList, err error) {
	_, err = c.get(ctx, hashListPath(name), nil, &l)
	return l, err
}

// SaveHashList creates an empty list if the ETag is empty. Otherwise it replaces the settings of the version with that
// ETag; "*" matches any.
func (c *Client) SaveHashList(ctx context.Context, name, etag string, s HashListSettings) (l HashList, err error) {
	_, err = c.send(ctx, request{method: http.MethodPut, path: hashListPath(name), keyed: true, match: etag}, s, &l)
	return l, err
}

// DeleteHashList deletes a list with all its versions. The ETag may be empty.
func (c *Client) DeleteHashList(ctx context.Context, name, etag string) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: hashListPath(name), keyed: true, match: etag}, nil)
	return err
}

// ChangeHashes adds, removes or replaces hashes in one step. The change is active on every node when it returns.
// Replacing with neither Hashes nor a File clears the list, but replacing with an empty File is an error.
func (c *Client) ChangeHashes(ctx context.Context, name string, change HashChange) (out ChangedHashes, err error) {
	media := "application/octet-stream"
	if change.File == nil && len(change.Hashes) == 0 {
		media = "application/json"
		change.File = []byte(`{"hashes":[]}`)
	} else if change.File == nil {
		var text bytes.Buffer
		for _, h := range change.Hashes {
			text.WriteString(h.String() + "\n")
		}
		change.File = text.Bytes()
	}

	query := url.Values{"mode": {string(cmp.Or(change.Mode, domain.AddHashes))}}
	if change.Skip && len(change.File) > 0 {
		query.Set("skip", "true")
	}
	if change.Type != domain.HashPDQ {
		query.Set("type", change.Type.String())
	}
	if change.Unconfirmed {
		query.Set("unconfirmed", "true")
	}
	_, err = c.call(ctx, request{
		method:     http.MethodPost,
		path:       hashListPath(name) + "/hashes",
		query:      query,
		media:      media,
		body:       change.File,
		match:      change.ETag,
		repeatable: true,
		large:      true,
	}, &out)
	return out, err
}

// RestoreHashList makes the hashes of an earlier version the next version. The ETag may be empty.
func (c *Client) RestoreHashList(ctx context.Context, name, etag string, version uint64) (out ChangedHashes, err error) {
	req := request{method: http.MethodPost, path: hashListPath(name) + "/restore", match: etag, repeatable: true}
	_, err = c.send(ctx, req, api.HashListRestore{Version: version}, &out)
	return out, err
}

// ExportHashes streams the hashes of a version, one per line. Version 0 is the current one.
func (c *Client) ExportHashes(ctx context.Context, name string, version uint64) (io.ReadCloser, error) {
	query := url.Values{}
	if version > 0 {
		query.Set("version", strconv.FormatUint(version, 10))
	}
	return c.downloadRenewing(ctx, request{method: http.MethodGet, path: hashListPath(name) + "/hashes", query: query})
}
