package edge

import (
	"bytes"
	"encoding/json/v2"
	"net/http"

	"github.com/valyala/fasthttp"
)

// googlePaths are the path prefixes of the Perspective-compatible API. All errors under them use Google's error format,
// including errors that occur before routing.
var googlePaths = [...][]byte{[]byte("/v1alpha1/"), []byte("/$discovery/")}

func isGooglePath(path []byte) bool {
	for _, p := range googlePaths {
		if bytes.HasPrefix(path, p) {
			return true
		}
	}
	return false
}

// GoogleDetail is an entry in the details of a Google API error. Every error has exactly one, because some clients read
// it without checking that it exists.
type GoogleDetail struct {
	Type     string         `json:"@type"`
	Kind     string         `json:"errorType,omitempty"` // for errors specific to Perspective
	Reason   string         `json:"reason,omitempty"`    // for all other errors
	Domain   string         `json:"domain,omitempty"`
	Language *LanguageFault `json:"languageNotSupportedByAttributeError,omitempty"`
}

// LanguageFault lists the languages that an attribute does not support.
type LanguageFault struct {
	Attribute string   `json:"attribute"`
	Detected  []string `json:"detectedLanguages"`
}

// PerspectiveFault returns the detail for a Perspective error type, such as COMMENT_EMPTY.
func PerspectiveFault(kind string) GoogleDetail {
	return GoogleDetail{Type: "type.googleapis.com/google.commentanalyzer.v1alpha1.Error", Kind: kind}
}

// GoogleReason returns the detail for a general Google API error reason, such as API_KEY_INVALID.
func GoogleReason(reason string) GoogleDetail {
	return GoogleDetail{Type: "type.googleapis.com/google.rpc.ErrorInfo", Reason: reason, Domain: "googleapis.com"}
}

// googleStatus returns Google's canonical name for an HTTP status.
func googleStatus(status int) string {
	switch status {
	case http.StatusUnauthorized:
		return "UNAUTHENTICATED"
	case http.StatusForbidden:
		return "PERMISSION_DENIED"
	case http.StatusNotFound:
		return "NOT_FOUND"
	case http.StatusTooManyRequests:
		return "RESOURCE_EXHAUSTED"
	case http.StatusInternalServerError:
		return "INTERNAL"
	case http.StatusServiceUnavailable:
		return "UNAVAILABLE"
	}
	return "INVALID_ARGUMENT"
}

// googleDetail returns the detail for an error that has only an HTTP status.
func googleDetail(status int) GoogleDetail {
	switch status {
	case http.StatusRequestEntityTooLarge:
		return PerspectiveFault("COMMENT_TOO_LONG")
	case http.StatusTooManyRequests:
		return GoogleReason("RATE_LIMIT_EXCEEDED")
	}
	if name := googleStatus(status); name != "INVALID_ARGUMENT" {
		return GoogleReason(name)
	}
	return PerspectiveFault("INVALID_REQUEST")
}

// GoogleError sends an error in Google's API format.
func GoogleError(ctx *fasthttp.RequestCtx, status int, message string, detail GoogleDetail) {
	type fault struct {
		Code    int            `json:"code"`
		Message string         `json:"message"`
		Status  string         `json:"status"`
		Details []GoogleDetail `json:"details"`
	}
	body, err := json.Marshal(map[string]fault{"error": {status, message, googleStatus(status), []GoogleDetail{detail}}})
	if err != nil { // cannot fail for these types
		panic(err)
	}
	ctx.SetStatusCode(status)
	ctx.SetContentTypeBytes(TypeJSON)
	ctx.SetBody(append(body, '\n'))
}
