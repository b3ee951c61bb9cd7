// Package integrations tests the Moderation API, its adapters, webhooks, imports, exports and backups against an
// in-process server. It also checks every route against the OpenAPI description and the Go client.
package integrations
