package edge

import (
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// statusOf maps error kinds to HTTP status codes. It is the only such mapping.
var statusOf = [...]int{
	domain.OK:           http.StatusOK,
	domain.Internal:     http.StatusInternalServerError,
	domain.BadRequest:   http.StatusBadRequest,
	domain.Invalid:      http.StatusBadRequest,
	domain.NotFound:     http.StatusNotFound,
	domain.Unauthorized: http.StatusUnauthorized,
	domain.Forbidden:    http.StatusForbidden,
	domain.Conflict:     http.StatusConflict,
	domain.Precondition: http.StatusPreconditionFailed,
	domain.TooLarge:     http.StatusRequestEntityTooLarge,
	domain.Unavailable:  http.StatusServiceUnavailable,
	domain.Reused:       http.StatusUnprocessableEntity,
	domain.Limited:      http.StatusTooManyRequests,
	domain.Unsupported:  http.StatusUnsupportedMediaType,
	domain.Required:     http.StatusPreconditionRequired,
}

// StatusFor returns the HTTP status for an error kind.
func StatusFor(k domain.Kind) int {
	if int(k) < len(statusOf) {
		return statusOf[k]
	}
	return http.StatusInternalServerError
}

// Details holds the default error message for each status.
var Details = map[int]string{
	http.StatusBadRequest:                  "The request could not be understood.",
	http.StatusUnauthorized:                "Sign in to continue.",
	http.StatusForbidden:                   "You don't have permission to do this.",
	http.StatusNotFound:                    "The requested page or resource was not found.",
	http.StatusMethodNotAllowed:            "This method is not allowed for this resource. See the Allow header.",
	http.StatusRequestTimeout:              "The request timed out.",
	http.StatusRequestEntityTooLarge:       "The request is too large.",
	http.StatusUnsupportedMediaType:        "This media type is not supported.",
	http.StatusExpectationFailed:           "The Expect header supports only 100-continue.",
	http.StatusMisdirectedRequest:          "This server is not configured for that host name.",
	http.StatusRequestHeaderFieldsTooLarge: "The request headers are too large.",
	http.StatusInternalServerError:         "Something went wrong on our side.",
	http.StatusNotImplemented:              "This method is not supported.",
	http.StatusServiceUnavailable:          "The service is temporarily unavailable. Try again.",
	http.StatusHTTPVersionNotSupported:     "Use HTTP/1.1.",
}

// ProtocolCodes holds the error codes of statuses that have no error kind. [Details] has their messages.
var ProtocolCodes = map[int]domain.Code{
	http.StatusMethodNotAllowed:            "method_not_allowed",
	http.StatusRequestTimeout:              "request_timeout",
	http.StatusExpectationFailed:           "expectation_failed",
	http.StatusMisdirectedRequest:          "host_not_allowed",
	http.StatusRequestHeaderFieldsTooLarge: "header_too_large",
	http.StatusNotImplemented:              "method_unknown",
	http.StatusHTTPVersionNotSupported:     "http_version_unknown",
}

// codeOf returns the default error code for a status.
func codeOf(status int) domain.Code {
	if code, ok := ProtocolCodes[status]; ok {
		return code
	}
	for kind, s := range statusOf {
		if s == status && kind != int(domain.Invalid) {
			return domain.Kind(kind).Code()
		}
	}
	return domain.CodeInternal
}

// Problem sends an error response for a status. An empty detail selects the default message.
func Problem(ctx *fasthttp.RequestCtx, status int, detail string) {
	writeProblem(ctx, status, &domain.Error{Msg: detail, Code: codeOf(status)})
}

// fail sends the response for an error from a handler or service. Server errors are logged, and the text of an internal
// error never reaches the client.
func (g *Edge) fail(c *Call, err error) {
	if errors.Is(err, errNothingNewer) {
		c.SetStatusCode(http.StatusNoContent)
		return
	}
	if errors.Is(err, errOverloaded) {
		g.refuseOverload(c)
		return
	}

	var e *domain.Error
	if !errors.As(err, &e) {
		e = &domain.Error{Kind: domain.Internal, Err: err}
	}
	status := StatusFor(e.Kind)
	if status >= 500 {
		g.Log.Warn("request failed", "request", RequestID(c.RequestCtx), "route", c.Route.Pattern, "method", c.Route.Method,
			"status", status, "error", err.Error())
	}
	if e.Code == "" {
		c := *e
		c.Code = e.Kind.Code()
		e = &c
	}
	if status == http.StatusForbidden {
		g.auditRefusal(c, e.Code)
	}
	if status == http.StatusInternalServerError {
		e = &domain.Error{Kind: domain.Internal, Code: domain.CodeInternal}
	}
	RetryAfter(c, status, e)
	if status == http.StatusUnauthorized {
		needsSession := c.Route.Access > Anyone || errors.Is(err, errSignInToRead)
		if c.Route.Page && needsSession && c.Use != ForAPI && len(c.Request.Header.Peek("Authorization")) == 0 {
			g.askSignIn(c)
			return
		}
		c.Response.Header.Set("WWW-Authenticate", challenge(e.Code))
	}
	if c.Route.Page {
		detail := e.Msg
		if len(e.Fields) > 0 { // Msg does not name the cause
			detail = e.Fields[0].Message
		}
		g.ErrorPage(c, status, detail)
		return
	}

	writeProblem(c.RequestCtx, status, g.localizeError(c, status, e))
}

// localizeError translates an error if the request names a language, and is for a route that the widget uses.
func (g *Edge) localizeError(c *Call, status int, e *domain.Error) *domain.Error {
	tag := string(c.QueryArgs().Peek("lang"))
	if tag == "" || c.Route.Widget == WidgetClosed {
		return e
	}

	translated := *e
	translated.Msg = g.Translate(c, tag, orDefault(e.Msg, status))
	translated.Fields = slices.Clone(e.Fields)
	for i, field := range e.Fields {
		translated.Fields[i].Message = g.Translate(c, tag, field.Message)
	}
	return &translated
}

// challenge returns the WWW-Authenticate header for an error code, as specified by RFC 6750.
func challenge(code domain.Code) string {
	const realm = `Bearer realm="ticketing"`
	switch code {
	case domain.CodeTokenExpired:
		return realm + `, error="invalid_token", error_description="The access token expired"`
	case domain.CodeTokenInvalid, domain.CodeSessionEnded:
		return realm + `, error="invalid_token"`
	}
	return realm
}

// RetryAfter sets the Retry-After header of a 429 or 503 response.
func RetryAfter(c *Call, status int, e *domain.Error) {
	if status == http.StatusServiceUnavailable || status == http.StatusTooManyRequests {
		wait := max(time.Second, e.RetryAfter+time.Second-1) // whole seconds, rounded up
		c.Response.Header.Set("Retry-After", strconv.Itoa(int(wait/time.Second)))
	}
}

// writeProblem writes an error as an RFC 9457 problem with the extension members code and errors. Paths of external
// APIs get their own format.
func writeProblem(ctx *fasthttp.RequestCtx, status int, e *domain.Error) {
	if write := externalErrors(ctx.Path()); write != nil {
		write(ctx, status, e)
		return
	}
	path := ctx.URI().PathOriginal()
	if len(path) > 512 {
		path = nil
	}
	ctx.SetStatusCode(status)
	ctx.SetContentType("application/problem+json")
	ctx.SetBody(problemBody(status, e, string(path), RequestID(ctx)))
}

// orDefault returns detail, or the status's default message if detail is empty.
func orDefault(detail string, status int) string {
	if detail == "" {
		detail = Details[status]
	}
	if detail == "" {
		detail = http.StatusText(status) + "."
	}
	return detail
}

func problemBody(status int, e *domain.Error, path, request string) []byte {
	detail := orDefault(e.Msg, status)
	fields := e.Fields
	b := append(make([]byte, 0, 512), `{"type":"about:blank","title":`...)
	b = appendString(b, http.StatusText(status))
	b = append(b, `,"status":`...)
	b = strconv.AppendInt(b, int64(status), 10)
	b = append(b, `,"code":`...)
	b = appendString(b, string(e.Code))
	b = append(b, `,"detail":`...)
	b = appendString(b, detail)
	if path != "" {
		b = append(b, `,"instance":`...)
		b = appendString(b, path)
	}
	b = append(b, `,"requestId":`...)
	b = appendString(b, request)
	b = append(b, `,"errors":[`...)
	if len(fields) == 0 {
		fields = []domain.FieldError{{Message: detail, Code: e.Code}}
	}
	for i, f := range fields {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(b, `{"message":`...)
		b = appendString(b, f.Message)
		if f.Field != "" {
			b = append(b, `,"field":`...)
			b = appendString(b, f.Field)
		}
		if f.Code == "" {
			f.Code = domain.CodeInvalid
		}
		b = append(b, `,"code":`...)
		b = append(appendString(b, string(f.Code)), '}')
	}
	return append(b, "]}\n"...)
}

// unauthorized returns the uniform error for missing or invalid credentials.
func unauthorized() error { return domain.Errorf(domain.Unauthorized, "") }

// NotFound returns the uniform error for a resource that does not exist or is hidden from the caller.
func NotFound() error { return domain.Errorf(domain.NotFound, "") }

// Sentence returns an error's user-facing message, including its field errors.
func Sentence(err error) string {
	var e *domain.Error
	if !errors.As(err, &e) || e.Kind == domain.Internal {
		return "Something went wrong on our side."
	}

	var parts []string
	for _, f := range e.Fields {
		parts = append(parts, strings.TrimPrefix(f.Field+": "+f.Message, ": "))
	}

	if len(parts) > 0 {
		return strings.Join(parts, " ")
	}
	if e.Msg == "" {
		return e.Kind.String()
	}
	return e.Msg
}
