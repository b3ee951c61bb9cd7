package edge

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// compressFrom is the minimum size in bytes of a response that is compressed.
const compressFrom = 4 << 10

var (
	hdrIgnored  = []byte("Ignored-Parameters")
	hdrEncoding = []byte("Content-Encoding")
	valGzip     = []byte("gzip")
)

// Choice reads the filters of a list of posts or comments: ?author= and ?ids=. scope identifies them in cursors.
func (c *Call) Choice() (p domain.Page, scope string, err error) {
	author, err := c.Query("author")
	if err != nil {
		return p, "", err
	}
	if author != "" {
		if p.Author, err = domain.ParseID(author); err != nil {
			return p, "", domain.InvalidField("author", "This is not a valid ID.")
		}
	}
	p.IDs, err = c.IDs()
	return p, "/" + author, err
}

// SortedChoice is [Call.Choice] for a list that also accepts ?sort=.
func (c *Call) SortedChoice() (p domain.Page, scope string, err error) {
	sort, err := c.Query("sort")
	if err != nil {
		return p, "", err
	}
	order, err := domain.ParseCommentOrder(sort)
	if err != nil {
		return p, "", err
	}
	p, scope, err = c.Choice()
	p.Newest = order == domain.NewestFirst
	p.Top = order == domain.TopFirst
	return p, "/" + sort + scope, err
}

// ByActivity reports whether the request has ?sort=active. Values other than active and newest are reported in
// Ignored-Parameters.
func (c *Call) ByActivity() (bool, error) {
	switch string(c.QueryArgs().Peek("sort")) {
	case "active", "newest":
		sort, err := c.Query("sort")
		return sort == "active", err
	}
	return false, nil
}

// IDs reads ?ids=, which may have at most domain.MaxLimit entries.
func (c *Call) IDs() (ids []domain.ID, err error) {
	text, err := c.Query("ids")
	if err != nil || text == "" {
		return nil, err
	}
	for one := range strings.SplitSeq(text, ",") {
		id, err := domain.ParseID(one)
		if err != nil || len(ids) == domain.MaxLimit {
			return nil, domain.InvalidField("ids", "Provide 1 to %d IDs, separated by commas.", domain.MaxLimit)
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// CheckNotModified sets the ETag and reports whether it matches If-None-Match. If so, it sets the status to 304, and
// the handler must not write a body.
func (c *Call) CheckNotModified(tag []byte) bool {
	c.Response.Header.SetCanonical(HdrETag, tag)
	c.tagged = true
	return c.notModified(tag)
}

// notModified reports whether tag matches If-None-Match. If so, it sets the status to 304.
func (c *Call) notModified(tag []byte) bool {
	known := c.Request.Header.Peek(fasthttp.HeaderIfNoneMatch)
	if len(known) == 0 || !sameTag(known, tag) {
		return false
	}
	c.SetStatusCode(fasthttp.StatusNotModified)
	return true
}

// sameTag compares entity tags weakly, ignoring the suffixes that proxies add.
func sameTag(known, tag []byte) bool {
	tag = bytes.Trim(bytes.TrimPrefix(tag, []byte("W/")), `"`)
	for one := range bytes.SplitSeq(known, []byte{','}) {
		one = bytes.Trim(bytes.TrimPrefix(bytes.TrimSpace(one), []byte("W/")), `"`)
		if rest, ok := bytes.CutPrefix(one, tag); ok && (len(rest) == 0 || rest[0] == '-' || rest[0] == ';') {
			return true
		}
	}
	return string(bytes.TrimSpace(known)) == "*"
}

// Item is [Call.CheckNotModified] with an item's version as the ETag.
func (c *Call) Item(version uint64) bool {
	c.SetETag(version)
	return c.notModified(strconv.AppendUint(nil, version, 10))
}

// finish completes an API response. It lists unread query parameters in Ignored-Parameters, so that clients do not
// assume that they took effect. A response from the read model also gets an ETag if it has none, and is compressed if
// it is large enough.
func (c *Call) finish() {
	if c.Route.Page || c.Route.ExternalAPI {
		return
	}

	c.nameIgnored()
	if !c.Route.ReadModel || c.Response.StatusCode() != fasthttp.StatusOK || c.Response.IsBodyStream() {
		return
	}

	h := &c.Response.Header
	if !c.tagged {
		sum := sha256.Sum256(c.Response.Body())
		if c.CheckNotModified([]byte(`W/"` + base64.RawURLEncoding.EncodeToString(sum[:12]) + `"`)) {
			c.Response.ResetBody()
			return
		}
	}
	if body := c.Response.Body(); len(body) >= compressFrom && len(h.PeekBytes(hdrEncoding)) == 0 && c.AcceptsGzip() {
		c.Response.SetBodyRaw(Gzip(body))
		c.Compressed()
	}
}

// Gzip compresses b at the fastest level.
func Gzip(b []byte) []byte { return fasthttp.AppendGzipBytesLevel(nil, b, fasthttp.CompressBestSpeed) }

// AcceptsGzip reports whether Accept-Encoding allows gzip.
func (c *Call) AcceptsGzip() bool { return c.Request.Header.HasAcceptEncoding("gzip") }

// Compressed sets the headers of a gzip-compressed body.
func (c *Call) Compressed() {
	c.Response.Header.SetCanonical(hdrEncoding, valGzip)
	c.Response.Header.SetCanonical(hdrVary, []byte(fasthttp.HeaderAcceptEncoding))
}

// nameIgnored lists up to ten unread query parameters in the Ignored-Parameters header.
func (c *Call) nameIgnored() {
	if c.QueryArgs().Len() == len(c.read) { // none, or all were read
		return
	}
	var names []string
	for k := range c.QueryArgs().All() {
		if name := string(k); !slices.Contains(c.read, name) && !slices.Contains(names, name) && plainName(name) && len(names) < 10 {
			names = append(names, name)
		}
	}
	if len(names) > 0 {
		c.Response.Header.SetCanonical(hdrIgnored, []byte(strings.Join(names, ", ")))
	}
}

// plainName reports whether a parameter name is safe to echo in a header.
func plainName(name string) bool {
	return len(name) > 0 && len(name) <= 40 && strings.Trim(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-") == ""
}
