package web

import (
	"bytes"
	"encoding/hex"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/openapi"
)

// description is the OpenAPI document, prepared for serving.
type description struct {
	json, gzip []byte
	etag       []byte
	reference  *openapi.Reference
}

// Document builds the OpenAPI document of the mounted routes.
func (g *Web) Document() (*openapi.Document, error) {
	roles := map[edge.Access]string{edge.Moderator: "moderator", edge.Operator: "operator"}
	var routes []openapi.Route
	for _, r := range g.Mounted {
		if !r.Page && !r.ExternalAPI {
			routes = append(routes, openapi.Route{
				Method:     r.Method,
				Path:       r.Pattern,
				Open:       r.Access == edge.Open,
				Anonymous:  r.Access == edge.Anyone,
				Role:       roles[r.Access],
				KeyScope:   strings.Join(r.Scope.Names(), ""),
				BodyLimit:  r.Limit,
				RecentAuth: r.RecentAuth,
				Reads:      r.Reads(),
			})
		}
	}
	return openapi.Load(routes)
}

func (g *Web) newDescription() (*description, error) {
	doc, err := g.Document()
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
}

// valShort lets clients cache the description, which changes only when the server restarts.
var valShort = []byte("public, max-age=300")

// OpenAPI serves the description as JSON.
func (g *Web) OpenAPI(c *edge.Call) error {
	d, err := g.description()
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
	sendNegotiated(c, d.json, d.gzip)
	return nil
}
