// Package oci publishes plugins to OCI registries and pulls them. Only the command-line tool uses it: a server never
// contacts a registry.
//
// An artifact follows the CNCF Wasm OCI artifact layout. It is an OCI image manifest with a config of the type
// application/vnd.wasm.config.v0+json and exactly one layer of the type application/wasm, the unmodified module. The
// layer's digest is therefore the digest by which servers know the plugin version.
//
// The manifest has these annotations, all optional:
//
//	org.opencontainers.image.title        the plugin's name, which its signatures cover
//	org.opencontainers.image.version      the author's version
//	org.opencontainers.image.description  the description
//	ticketing.plugin.signatures           a JSON array of {"key": key ID, "signature": base64}
//
// Signatures are an annotation instead of a referrer, so that the artifact's digest pins them, every registry can store
// them, and every tool that copies an artifact keeps them.
package oci
