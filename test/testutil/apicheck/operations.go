package apicheck

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/routers"
)

// An operation is one method of one described path.
type operation struct {
	routers.Route
	segments []string // of the path
	formOnly bool     // the operation applies only to form-encoded requests
}

// loadOperations returns the operations of a description. Those with fewer path parameters come first, and a form
// variant precedes its operation.
func loadOperations(description []byte) ([]operation, error) {
	var tree map[string]any
	if err := json.Unmarshal(description, &tree); err != nil {
		return nil, err
	}
	closeSchemas(tree)
	addFormVariants(tree)
	strict, err := json.Marshal(tree)
	if err != nil {
		return nil, err
	}
	document, err := openapi3.NewLoader().LoadFromData(strict)
	if err != nil {
		return nil, err
	}

	var all []operation
	for path, item := range document.Paths.Map() {
		for method, op := range item.Operations() {
			route := routers.Route{Spec: document, Path: path, PathItem: item, Method: method, Operation: op}
			pattern, formOnly := strings.CutSuffix(path, formSuffix)
			all = append(all, operation{route, strings.Split(pattern, "/"), formOnly})
		}
	}
	slices.SortFunc(all, func(a, b operation) int {
		return cmp.Or(strings.Count(a.Path, "{")-strings.Count(b.Path, "{"), strings.Compare(b.Path, a.Path))
	})
	return all, nil
}

// formSuffix marks the paths that addFormVariants adds.
const formSuffix = "#form"

// addFormVariants turns each extension x-form-encoded into an operation. The extension replaces the request body and
// the content of some responses.
func addFormVariants(tree map[string]any) {
	paths := object(tree, "paths")
	for path := range maps.Clone(paths) {
		variant := maps.Clone(object(paths, path, "post"))
		form := object(variant, "x-form-encoded")
		if form == nil {
			continue
		}

		responses := maps.Clone(object(variant, "responses"))
		for status := range object(form, "responses") {
			usual := object(responses, status)
			if ref, ok := usual["$ref"].(string); ok {
				usual = object(tree, strings.Split(ref, "/")[1:]...)
			}
			response := maps.Clone(usual)
			maps.Copy(response, object(form, "responses", status))
			responses[status] = response
		}

		variant["requestBody"] = form["requestBody"]
		variant["responses"] = responses
		paths[path+formSuffix] = map[string]any{"post": variant}
	}
}

// object returns the JSON object at a path of keys, or nil.
func object(node map[string]any, keys ...string) map[string]any {
	for _, key := range keys {
		node, _ = node[key].(map[string]any)
	}
	return node
}

// closeSchemas forbids undescribed fields wherever a schema describes a whole value. The parts of a composed schema
// stay open, because each has only some of the fields.
func closeSchemas(node any) {
	switch node := node.(type) {
	case []any:
		for _, child := range node {
			closeSchemas(child)
		}
	case map[string]any:
		for key, child := range node {
			if key == formType {
				continue // the server ignores unknown parameters in forms
			}

			closeSchemas(child)
			switch key {
			case "schema", "items", "additionalProperties":
				closeSchema(child)
			case "properties":
				for _, property := range child.(map[string]any) {
					closeSchema(property)
				}
			}
		}
	}
}

// closeSchema leaves an object without any described field open, such as the configuration of a rule.
func closeSchema(node any) {
	schema, ok := node.(map[string]any)
	if !ok {
		return
	}

	if ref := schema["$ref"]; ref != nil {
		delete(schema, "$ref")
		schema["allOf"] = []any{map[string]any{"$ref": ref}}
	}
	for _, keyword := range []string{"properties", "allOf", "oneOf", "anyOf"} {
		if schema[keyword] != nil {
			schema["unevaluatedProperties"] = false
		}
	}
}

// findOperation returns the first operation that matches a request, or nil.
func findOperation(all []operation, r *http.Request) *operation {
	segments := strings.Split(r.URL.EscapedPath(), "/")
	matches := func(pattern, segment string) bool {
		return pattern == segment || (strings.HasPrefix(pattern, "{") && segment != "")
	}
	isForm := strings.HasPrefix(r.Header.Get("Content-Type"), formType)

	for i := range all {
		if all[i].formOnly && !isForm {
			continue
		}
		if all[i].Method == r.Method && slices.EqualFunc(all[i].segments, segments, matches) {
			return &all[i]
		}
	}
	return nil
}

func (op *operation) pathParameters(r *http.Request) map[string]string {
	parameters := map[string]string{}
	for i, segment := range strings.Split(r.URL.EscapedPath(), "/") {
		if pattern := op.segments[i]; strings.HasPrefix(pattern, "{") {
			parameters[strings.Trim(pattern, "{}")], _ = url.PathUnescape(segment) // EscapedPath is always valid
		}
	}
	return parameters
}

func (op *operation) hasHeader(status int, name string) bool {
	response := op.Operation.Responses.Status(status)
	if response == nil {
		return false
	}
	for described := range response.Value.Headers {
		if strings.EqualFold(described, name) {
			return true
		}
	}
	return false
}
