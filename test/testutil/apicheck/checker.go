// Package apicheck validates HTTP traffic against the OpenAPI description. It is stricter than OpenAPI: an object may
// have only the fields that are described, and a response only the described headers.
package apicheck

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

const (
	problemType = "application/problem+json"
	formType    = "application/x-www-form-urlencoded"
)

var errInvalidRequest = errors.New("the server accepted an invalid request")

// protocolStatuses are not described, because every operation may have them.
var protocolStatuses = []int{405, 408, 417, 421, 431, 501, 505}

// commonHeaders are not described, because they belong to HTTP or protect browsers on every route.
var commonHeaders = strings.Fields(`
	allow cache-control connection content-encoding content-length content-type date deprecation etag ignored-parameters
	link retry-after set-cookie vary x-accel-buffering
	clear-site-data content-security-policy cross-origin-opener-policy cross-origin-resource-policy permissions-policy
	referrer-policy strict-transport-security x-content-type-options x-frame-options
	access-control-allow-headers access-control-allow-methods access-control-allow-origin access-control-expose-headers
	access-control-max-age`)

// A Checker validates exchanges. It is safe for concurrent use.
type Checker struct {
	operations []operation
	options    openapi3filter.Options
}

// New returns a checker for a description in JSON. That is expensive, so the tests of a package share one.
func New(description []byte) (*Checker, error) {
	operations, err := loadOperations(description)
	if err != nil {
		return nil, err
	}

	openapi3filter.RegisterBodyDecoder("*/*", openapi3filter.PlainBodyDecoder) // archives and images are opaque
	compileOnce := openapi3.WithJSONSchema2020Cache(new(openapi3.JSONSchema2020Cache))
	options := openapi3filter.Options{
		MultiError:              true,
		IncludeResponseStatus:   true,
		SkipSettingDefaults:     true,
		SchemaValidationOptions: []openapi3.SchemaValidationOption{compileOnce},
		AuthenticationFunc:      openapi3filter.NoopAuthenticationFunc, // access has its own tests
	}
	return &Checker{operations, options}, nil
}

// OperationID returns the ID of a request's operation, or "" if none is described.
func (c *Checker) OperationID(r *http.Request) string {
	if op := findOperation(c.operations, r); op != nil {
		return op.Operation.OperationID
	}
	return ""
}

// Check reports how an exchange differs from the description. The server must refuse every request that the description
// refuses. It may refuse others too, because a schema cannot express every rule.
func (c *Checker) Check(x Exchange) error {
	if err := c.check(x); err != nil {
		return fmt.Errorf("%s %.200s (%s) with status %d differs from gateway/openapi: %w",
			x.Request.Method, x.Request.URL.RequestURI(), c.OperationID(x.Request), x.Response.StatusCode, err)
	}
	return nil
}

func (c *Checker) check(x Exchange) error {
	op := findOperation(c.operations, x.Request)
	if op == nil {
		return checkUndescribed(x)
	}
	if slices.Contains(protocolStatuses, x.Response.StatusCode) {
		return nil
	}

	if err := x.decompress(); err != nil {
		return err
	}
	if op.Operation.Responses.Status(x.Response.StatusCode) == nil {
		return fmt.Errorf("the status is not described\nresponse: %.400q", x.ResponseBody)
	}
	if err := errors.Join(checkConventions(x), c.CheckResponse(x)); err != nil {
		return fmt.Errorf("%w\nresponse: %#.400q", err, bytes.TrimSpace(x.ResponseBody))
	}

	if x.Response.StatusCode >= http.StatusMultipleChoices {
		return nil
	}
	if err := openapi3filter.ValidateRequest(x.Request.Context(), c.input(op, x)); err != nil {
		return fmt.Errorf("%w: %w\nrequest: %#.400q", errInvalidRequest, concise(err), x.RequestBody)
	}
	return nil
}

// CheckResponse validates only the headers and the body of a response, such as an example from the description.
func (c *Checker) CheckResponse(x Exchange) error {
	op := findOperation(c.operations, x.Request)
	if op == nil {
		return errors.New("the operation is not described")
	}

	var errs []error
	for name := range x.Response.Header {
		if !slices.Contains(commonHeaders, strings.ToLower(name)) && !op.hasHeader(x.Response.StatusCode, name) {
			errs = append(errs, fmt.Errorf("the header %s is not described", name))
		}
	}

	request := c.input(op, x)
	err := openapi3filter.ValidateResponse(x.Request.Context(), &openapi3filter.ResponseValidationInput{
		RequestValidationInput: request,
		Status:                 x.Response.StatusCode,
		Header:                 x.Response.Header,
		Body:                   io.NopCloser(bytes.NewReader(x.ResponseBody)),
		Options:                request.Options,
	})
	return errors.Join(append(errs, concise(err))...)
}

// input returns a request in the form that the library validates.
func (c *Checker) input(op *operation, x Exchange) *openapi3filter.RequestValidationInput {
	request := x.Request.Clone(x.Request.Context())
	request.Body = io.NopCloser(bytes.NewReader(x.RequestBody))
	request.ContentLength = int64(len(x.RequestBody))

	// The server treats an empty header or body as absent.
	if len(x.RequestBody) == 0 {
		request.Body = http.NoBody
		request.Header.Del("Content-Type")
	}
	maps.DeleteFunc(request.Header, func(_ string, values []string) bool { return values[0] == "" })

	options := c.options
	options.ExcludeRequestBody = x.Incomplete
	options.ExcludeResponseBody = x.Incomplete
	return &openapi3filter.RequestValidationInput{
		Request:    request,
		PathParams: op.pathParameters(request),
		Route:      &op.Route,
		Options:    &options,
	}
}

// checkUndescribed requires the server to refuse API requests that have no operation.
func checkUndescribed(x Exchange) error {
	path := x.Request.URL.Path
	if !strings.HasPrefix(path, "/api/") || x.Request.Method == http.MethodHead || x.Request.Method == http.MethodOptions {
		return nil
	}
	if strings.HasPrefix(path, "/api/spaces/") && strings.Contains(path, "/matrix/") {
		return nil // another product's API, which the tests of the adapters check
	}
	if x.Response.StatusCode < http.StatusBadRequest || x.Response.Header.Get("Content-Type") != problemType {
		return errors.New("the operation is not described")
	}
	return nil
}

// checkConventions checks what the description cannot express: JSON ends with a newline, and error codes fit the status.
func checkConventions(x Exchange) error {
	contentType := x.Response.Header.Get("Content-Type")
	if x.Incomplete || len(x.ResponseBody) == 0 || !strings.Contains(contentType, "json") {
		return nil
	}
	if !bytes.HasSuffix(x.ResponseBody, []byte("\n")) {
		return errors.New("the JSON does not end with a newline")
	}
	if contentType != problemType {
		return nil
	}

	var problem struct {
		Code   domain.Code
		Errors []domain.FieldError
	}
	if err := json.Unmarshal(x.ResponseBody, &problem); err != nil {
		return err
	}
	if !codeHasStatus(problem.Code, x.Response.StatusCode) {
		return fmt.Errorf("the code %q does not belong to this status", problem.Code)
	}
	for _, e := range problem.Errors {
		repeatsProblem := e.Field == "" && e.Code == problem.Code
		if !repeatsProblem && !codeHasStatus(e.Code, http.StatusOK) { // the codes of fields have no error status
			return fmt.Errorf("the code %q of the field %q is not a code for fields", e.Code, e.Field)
		}
	}
	return nil
}

func codeHasStatus(code domain.Code, status int) bool {
	return slices.ContainsFunc(domain.Codes(), func(c domain.CodeMeaning) bool {
		return c.Code == code && edge.StatusFor(c.Kind) == status
	})
}
