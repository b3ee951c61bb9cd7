package modelclient

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"ticketing/internal/outbound"
)

const maxErrorDetail = 200 // bytes

// Kind classifies an [Error]. Its values are suitable as metric labels.
type Kind string

// The kinds of errors.
const (
	Timeout      Kind = "timeout"
	Unreachable  Kind = "unreachable"
	Blocked      Kind = "blocked" // by the address guard
	Unauthorized Kind = "unauthorized"
	RateLimited  Kind = "rate_limited"
	NoQuota      Kind = "no_quota"    // the account's balance is used up, which waiting does not cure
	BadRequest   Kind = "bad_request" // usually a wrong URL, model or format
	ServerError  Kind = "server_error"
	NoVerdict    Kind = "no_verdict" // see [Answer.Evasive] and [Client.Probe]
	Overloaded   Kind = "overloaded" // too many texts wait for the local model
)

// Error is a failed request.
type Error struct {
	Kind       Kind
	Status     int           // of the response; 0 if there was none
	Message    string        // for operators; never contains the key
	RetryAfter time.Duration // how long the endpoint asked to wait, at most an hour; 0 if it did not
}

func (e *Error) Error() string { return e.Message }

// Rejected reports whether the endpoint has turned the request down, rather than failed or asked to wait.
func (e *Error) Rejected() bool {
	return e.Kind == NoVerdict || (e.Status/100 == 4 && !e.Temporary() && !e.Unpaid())
}

// Unpaid reports whether the account's credit does not cover the request, even if it would cover a shorter one.
func (e *Error) Unpaid() bool { return e.Status == http.StatusPaymentRequired }

// Temporary reports whether the same request may succeed a moment later. A call that has used up its time does not
// count, because a repetition would be billed again.
func (e *Error) Temporary() bool {
	return e.Kind == RateLimited || e.Kind == Unreachable || e.Kind == ServerError ||
		(e.Kind == Timeout && e.Status != 0)
}

func failure(kind Kind, format string, args ...any) *Error {
	return &Error{Kind: kind, Message: fmt.Sprintf(format, args...)}
}

func transportError(ctx context.Context, err error, e *Endpoint) error {
	if errors.Is(ctx.Err(), context.Canceled) {
		return ctx.Err()
	}
	if blocked, ok := errors.AsType[outbound.BlockedError](err); ok {
		return failure(Blocked, "%v", blocked)
	}
	wrapped, ok := errors.AsType[*url.Error](err)
	if ctx.Err() != nil || (ok && wrapped.Timeout()) {
		return failure(Timeout, "The endpoint did not respond in time.")
	}
	if ok {
		err = wrapped.Err // without the URL
	}
	return failure(Unreachable, "Could not reach the endpoint: %s.", plainLine(redact(err.Error(), e), maxErrorDetail))
}

func statusError(res response, e *Endpoint) *Error {
	err := failure(BadRequest, "The endpoint responded with %s.",
		strings.TrimSpace(fmt.Sprint(res.status, " ", http.StatusText(res.status))))
	err.Status, err.RetryAfter = res.status, outbound.RetryAfter(res.header, time.Now())
	detail := plainLine(redact(errorMessage(res.body), e), maxErrorDetail)
	switch status := res.status; {
	case status == http.StatusUnauthorized, status == http.StatusForbidden, res.mentions("api_key_invalid"):
		err.Kind, detail = Unauthorized, "Check the API key." // the provider's message may quote a part of the key
	case status == http.StatusPaymentRequired, res.mentions("insufficient_quota"):
		err.Kind = NoQuota
	case res.rateLimited():
		err.Kind = RateLimited
	case status == http.StatusRequestTimeout, status == http.StatusGatewayTimeout:
		err.Kind = Timeout
	case status >= 500:
		err.Kind = ServerError
	case status < 400:
		detail = "Redirects are not followed. Enter the final URL."
	case status == http.StatusNotFound, status == http.StatusMethodNotAllowed:
		detail = "Check the URL, the format and the model name. " + detail
	}
	err.Message = strings.TrimSpace(err.Message + " " + detail)
	return err
}

// rateLimited reports whether the response asks to wait. Groq uses the status 413 for its limit of tokens per minute.
func (r response) rateLimited() bool {
	return r.status == http.StatusTooManyRequests || errorFields(r.body)["code"] == "rate_limit_exceeded"
}

// errorFields returns the object that describes an error. It is nil for anything but JSON, such as a proxy's page.
// Gemini wraps the response in an array, and OpenRouter can put the error into the first choice.
func errorFields(body []byte) map[string]any {
	fields := firstObject(decode(body))
	for _, parent := range []map[string]any{fields, firstObject(fields["choices"])} {
		if nested, ok := parent["error"].(map[string]any); ok {
			return nested
		}
	}
	return fields
}

// firstObject returns a JSON object, the one that starts an array, or nil.
func firstObject(value any) map[string]any {
	if list, _ := value.([]any); len(list) > 0 {
		value = list[0]
	}
	object, _ := value.(map[string]any)
	return object
}

// errorMessage finds the message in an error response, or returns "".
func errorMessage(body []byte) string {
	fields := errorFields(body)
	text := func(name string) string {
		s, _ := fields[name].(string)
		return s
	}
	return cmp.Or(text("message"), text("error"), text("detail"))
}

// effectiveStatus returns the status of an error that OpenRouter reports in a successful response, or else status.
func effectiveStatus(status int, body []byte) int {
	if status != http.StatusOK {
		return status
	}
	if code, _ := errorFields(body)["code"].(float64); code >= 400 && code < 600 {
		return int(code)
	}
	if firstObject(firstObject(decode(body))["choices"])["finish_reason"] == "error" {
		return http.StatusBadGateway
	}
	return status
}

// mentions reports whether a text contains one of the lowercase words, in any case.
func mentions(text string, words ...string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
}

func (r response) mentions(words ...string) bool { return mentions(string(r.body), words...) }
