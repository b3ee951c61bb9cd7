package web

import (
	"bytes"
	"encoding/hex"
	"hash/fnv"
	"slices"
	"strconv"
	"sync"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/openapi"
)

// description is what the API says about itself.
type description struct {
	json, gzip []byte
	etag       []byte
	reference  *openapi.Reference
}

// loadDescription makes it when somebody first asks.
var loadDescription = sync.OnceValues(func() (*description, error) {
	doc, err := openapi.Load()
	if err != nil {
		return nil, domain.Wrap("gateway.description", err)
	}
	model, err := doc.Model()
	if err != nil {
		return nil, domain.Wrap("gateway.description", err)
	}
	line := append(slices.Clip(doc.JSON()), '\n')
	h := fnv.New64a()
	h.Write(line)
	return &description{
		json:      line,
		gzip:      fasthttp.AppendGzipBytesLevel(nil, line, fasthttp.CompressBestCompression),
		etag:      strconv.AppendQuote(nil, hex.EncodeToString(h.Sum(nil))),
		reference: model.Reference(),
	}, nil
})

// valShort lets the description be kept for a while: it changes with the server's version only.
var valShort = []byte("public, max-age=300")

// OpenAPI answers the description as JSON.
func (g *Web) OpenAPI(c *edge.Call) error {
	d, err := loadDescription()
	if err != nil {
		return err
	}
	h := &c.Response.Header
	h.SetCanonical(edge.HdrCache, valShort)
	h.SetCanonical(edge.HdrETag, d.etag)
	h.SetCanonical(hdrVary, valAccept)
	if bytes.Equal(c.Request.Header.Peek(fasthttp.HeaderIfNoneMatch), d.etag) {
		c.SetStatusCode(fasthttp.StatusNotModified)
		return nil
	}
	c.SetContentTypeBytes(edge.TypeJSON)
	compressed(c, d.json, d.gzip)
	return nil
}
