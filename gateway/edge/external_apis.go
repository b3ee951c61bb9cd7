package edge

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"net/http"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// An errorWriter sends an error in the format of another product's API.
type errorWriter func(ctx *fasthttp.RequestCtx, status int, e *domain.Error)

// externalErrors returns the error format of the external API that a path belongs to, or nil for our own paths. It goes
// by the path because many errors occur before a request has a route.
func externalErrors(path []byte) errorWriter {
	switch {
	case isGooglePath(path):
		return writeGoogleError
	case bytes.HasPrefix(path, []byte("/v1/")):
		return writeOpenAIError
	case isMatrixPath(path):
		return writeMatrixError
	}
	return nil
}

func isMatrixPath(path []byte) bool {
	rest, inSpace := bytes.CutPrefix(path, []byte("/api/spaces/"))
	_, rest, _ = bytes.Cut(rest, []byte("/"))
	return inSpace && bytes.HasPrefix(rest, []byte("matrix/"))
}

func writeGoogleError(ctx *fasthttp.RequestCtx, status int, e *domain.Error) {
	GoogleError(ctx, status, orDefault(e.Msg, status), googleDetail(status))
}

// externalMessage returns an error's message for clients that authenticate only with an API key.
func externalMessage(status int, e *domain.Error) string {
	switch {
	case status == http.StatusUnauthorized && e.Msg == "":
		return "Send an API key of this server, with the judge scope, as a bearer token."
	case len(e.Fields) > 0:
		return Sentence(e)
	}
	return orDefault(e.Msg, status)
}

func writeOpenAIError(ctx *fasthttp.RequestCtx, status int, e *domain.Error) {
	kind := "invalid_request_error"
	code := cmp.Or(e.Code, codeOf(status))
	switch {
	case status == http.StatusUnauthorized:
		code = "invalid_api_key"
	case status == http.StatusTooManyRequests:
		kind = "rate_limit_error"
		code = "rate_limit_exceeded"
	case status >= http.StatusInternalServerError:
		kind = "server_error"
	}

	b := appendString([]byte(`{"error":{"message":`), externalMessage(status, e))
	b = append(appendString(append(b, `,"type":`...), kind), `,"param":`...)
	if len(e.Fields) > 0 && e.Fields[0].Field != "" {
		b = appendString(b, e.Fields[0].Field)
	} else {
		b = append(b, "null"...)
	}

	ctx.SetStatusCode(status)
	ctx.SetContentTypeBytes(TypeJSON)
	ctx.SetBody(append(appendString(append(b, `,"code":`...), string(code)), "}}\n"...))
}

// writeMatrixError uses plain text. synapse-http-antispam takes any JSON error for a rejection of the event, and applies
// its fail_open setting only to other responses.
func writeMatrixError(ctx *fasthttp.RequestCtx, status int, e *domain.Error) {
	ctx.SetStatusCode(status)
	ctx.SetContentType("text/plain; charset=utf-8")
	ctx.SetBodyString(http.StatusText(status) + ": " + externalMessage(status, e) + "\n")
}

// ExternalJSON is [Call.LenientJSON] for another product's API: it also ignores unknown members, however deeply they are
// nested. The type of v must bound the memory that decoding takes.
func (c *Call) ExternalJSON(v any) error {
	b, err := c.Body("application/json")
	if err != nil {
		return err
	}
	if err := json.Unmarshal(b, v, jsontext.AllowInvalidUTF8(true)); err != nil {
		return jsonFault(err)
	}
	return nil
}
