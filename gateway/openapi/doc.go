// Package openapi contains the OpenAPI 3.1 description of the HTTP API, and builds the API reference from it.
//
// The *.yaml files are parts of one document: openapi.yaml has the shared definitions, and each other file has the
// paths and components of one topic. The parts are merged by key, and a duplicate key is an error. References point
// into the merged document ("#/components/…"). YAML anchors work within a file.
//
// Parameters, schemas, examples and prose are written by hand. [Load] derives the rest:
//
//   - security, from the route. Role names in a requirement list who may call the operation.
//   - x-body-limit, the maximum size of the request body in bytes.
//   - x-recent-password, on operations that a browser session may call only shortly after authenticating.
//   - x-key-scope, the scope that an API key needs. Operations without it do not accept API keys.
//   - The X-Request-Id header of every response.
//   - The default response, and the errors that the route, body and parameters imply. Write out only other errors,
//     such as 409. A response that is written out takes precedence.
package openapi

import "embed"

//go:embed *.yaml
var parts embed.FS
