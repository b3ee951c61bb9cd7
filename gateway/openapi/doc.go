// Package openapi contains the OpenAPI 3.1 description of the HTTP API, and builds the API reference from it.
//
// The description is the source of truth and is not generated from the code. The *.yaml files are parts of one
// document: openapi.yaml has the shared definitions, and each other file has the paths and components of one topic. The
// parts are merged by key, and a duplicate key is an error. References point into the merged document
// ("#/components/…"). YAML anchors work within a file.
//
// Role names in a security requirement list who may call the operation. There are three extensions:
//
//   - x-body-limit is the maximum size of the request body in bytes.
//   - x-recent-password marks operations that a browser session may call only shortly after entering the password.
//   - x-key-scope is the scope that an API key needs. Operations without it do not accept API keys.
package openapi

import "embed"

//go:embed *.yaml
var parts embed.FS
