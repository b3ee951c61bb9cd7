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

// compressFrom is how many bytes a list has at least that is worth being compressed.
const compressFrom = 4 << 10

var (
	hdrIgnored  = []byte("Ignored-Parameters")
	hdrEncoding = []byte("Content-Encoding")
	valGzip     = []byte("gzip")
)

// Choice reads what a list of posts or comments shall have: ?author= and ?ids=. The scope names the choice in cursors.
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

// SortedChoice is the Choice for a list that also has its order by the caller's wish: ?sort=.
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
	p.Newest, p.Top = order == domain.NewestFirst, order == domain.TopFirst
	return p, "/" + sort + scope, err
}

// ByActivity reads whether posts shall be in the order of their activity: ?sort=active. Another order than that and the
// newest is named as ignored.
func (c *Call) ByActivity() (bool, error) {
	switch string(c.QueryArgs().Peek("sort")) {
	case "active", "newest":
		sort, err := c.Query("sort")
		return sort == "active", err
	}
	return false, nil
}

// IDs reads ?ids=, at most as many as a page has.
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

// Unchanged names the state of an answer, and reports whether the caller has it already: then the answer is 304, without a body.
func (c *Call) Unchanged(tag []byte) bool {
	c.Response.Header.SetCanonical(HdrETag, tag)
	c.tagged = true
	return c.has(tag)
}

// has reports whether the caller has an answer with the tag. Then it is 304.
func (c *Call) has(tag []byte) bool {
	known := c.Request.Header.Peek(fasthttp.HeaderIfNoneMatch)
	if len(known) == 0 || !sameTag(known, tag) {
		return false
	}
	c.SetStatusCode(fasthttp.StatusNotModified)
	return true
}

// sameTag compares entity tags weakly, also those that a proxy has marked.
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

// Item names the version of an item that is answered, and reports whether the caller has it already.
func (c *Call) Item(version uint64) bool {
	c.SetETag(version)
	return c.has(strconv.AppendUint(nil, version, 10))
}

// finish ends a reply that was made from this node's own copy: it gets a tag, unless it has one, and is compressed if that is worth it. And it names
// the parameters that nobody has read, which would otherwise pass for heeded ones.
func (c *Call) finish() {
	if c.Route.Page || c.Route.ExternalAPI {
		return
	}
	c.nameIgnored()
	if !c.Route.ReadModel || c.Response.StatusCode() != fasthttp.StatusOK || c.Response.IsBodyStream() {
		return
	}
	h := &c.Response.Header
	if body := c.Response.Body(); !c.tagged {
		sum := sha256.Sum256(body)
		if c.Unchanged([]byte(`W/"` + base64.RawURLEncoding.EncodeToString(sum[:12]) + `"`)) {
			c.Response.ResetBody()
			return
		}
	}
	if body := c.Response.Body(); len(body) >= compressFrom && len(h.PeekBytes(hdrEncoding)) == 0 && c.TakesGzip() {
		c.Response.SetBodyRaw(Gzip(body))
		c.Compressed()
	}
}

// Gzip compresses a body, fast rather than well.
func Gzip(b []byte) []byte { return fasthttp.AppendGzipBytesLevel(nil, b, fasthttp.CompressBestSpeed) }

// TakesGzip reports whether the client names gzip without refusing it.
func (c *Call) TakesGzip() bool { return c.Request.Header.HasAcceptEncoding("gzip") }

// Compressed says that the body is compressed.
func (c *Call) Compressed() {
	c.Response.Header.SetCanonical(hdrEncoding, valGzip)
	c.Response.Header.SetCanonical(hdrVary, []byte(fasthttp.HeaderAcceptEncoding))
}

// nameIgnored says which query parameters nobody has read.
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

// plainName reports whether a parameter's name fits into a header.
func plainName(name string) bool {
	return len(name) > 0 && len(name) <= 40 && strings.Trim(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-") == ""
}
