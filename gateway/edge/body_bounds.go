package edge

import (
	"bytes"

	"github.com/valyala/fasthttp"
)

// bodyBound is the body size limit of a route on which operators may exceed the default. It is matched before routing.
type bodyBound struct {
	method, prefix, suffix []byte
	named                  bool // a path parameter lies between prefix and suffix
	limit                  int
	message                string // for a larger body
}

func (b *bodyBound) match(h *fasthttp.RequestHeader) bool {
	if !bytes.Equal(h.Method(), b.method) {
		return false
	}
	path := h.RequestURI()
	if i := bytes.IndexByte(path, '?'); i >= 0 {
		path = path[:i]
	}
	if !b.named {
		return bytes.Equal(path, b.prefix)
	}
	return len(path) >= len(b.prefix)+len(b.suffix) && bytes.HasPrefix(path, b.prefix) && bytes.HasSuffix(path, b.suffix)
}

// readLimits gives operators the limit of a route that has its own, and everyone else the usual one.
func (g *Edge) readLimits(h *fasthttp.RequestHeader) fasthttp.RequestConfig {
	if b := g.boundOf(h); b != nil {
		return fasthttp.RequestConfig{ReadTimeout: slowRead, MaxRequestBodySize: b.limit}
	}
	return fasthttp.RequestConfig{MaxRequestBodySize: bodyLimit}
}

// boundOf returns the bodyBound of a request's route, or nil if it has none or the caller is not an operator.
func (g *Edge) boundOf(h *fasthttp.RequestHeader) *bodyBound {
	for i := range g.bounds {
		if b := &g.bounds[i]; b.match(h) && g.presentsOperator(h) {
			return b
		}
	}
	return nil
}

// tooLarge returns the error message for a body that exceeds its bodyBound. Without a bound it returns "", because the
// route's limit may be lower than the default.
func (g *Edge) tooLarge(h *fasthttp.RequestHeader) string {
	if b := g.boundOf(h); b != nil {
		return b.message
	}
	return ""
}
