package edge

import (
	"bytes"
	"net/http"

	"github.com/go-json-experiment/json"
	"github.com/valyala/fasthttp"
)

// Below these paths answers what programs ask that were made for Google's Perspective API, see package analyze. Whatever goes wrong there is
// said in the words of Google's APIs, also where no handler has seen the request yet.
var googlePaths = [...][]byte{[]byte("/v1alpha1/"), []byte("/$discovery/")}

func isGooglePath(path []byte) bool {
	for _, p := range googlePaths {
		if bytes.HasPrefix(path, p) {
			return true
		}
	}
	return false
}

// GoogleDetail is the one detail of an error of Google's APIs. Some programs read it without looking whether there is one.
type GoogleDetail struct {
	Type     string         `json:"@type"`
	Kind     string         `json:"errorType,omitempty"` // of Perspective's own faults
	Reason   string         `json:"reason,omitempty"`    // of all other ones
	Domain   string         `json:"domain,omitempty"`
	Language *LanguageFault `json:"languageNotSupportedByAttributeError,omitempty"`
}

// LanguageFault says which languages an attribute does not know.
type LanguageFault struct {
	Attribute string   `json:"attribute"`
	Detected  []string `json:"detectedLanguages"`
}

// PerspectiveFault is the detail of a fault that Perspective has a word for, such as COMMENT_EMPTY.
func PerspectiveFault(kind string) GoogleDetail {
	return GoogleDetail{Type: "type.googleapis.com/google.commentanalyzer.v1alpha1.Error", Kind: kind}
}

// GoogleReason is the detail of a fault that all of Google's APIs have a word for, such as API_KEY_INVALID.
func GoogleReason(reason string) GoogleDetail {
	return GoogleDetail{Type: "type.googleapis.com/google.rpc.ErrorInfo", Reason: reason, Domain: "googleapis.com"}
}

// googleStatus is how Google's APIs call a status.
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

// googleDetail is the detail of an error that is the server's own.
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

// GoogleError answers with an error as Google's APIs write it.
func GoogleError(ctx *fasthttp.RequestCtx, status int, message string, detail GoogleDetail) {
	type fault struct {
		Code    int            `json:"code"`
		Message string         `json:"message"`
		Status  string         `json:"status"`
		Details []GoogleDetail `json:"details"`
	}
	body, err := json.Marshal(map[string]fault{"error": {status, message, googleStatus(status), []GoogleDetail{detail}}})
	if err != nil { // it has no more than strings
		panic(err)
	}
	ctx.SetStatusCode(status)
	ctx.SetContentTypeBytes(TypeJSON)
	ctx.SetBody(append(body, '\n'))
}
