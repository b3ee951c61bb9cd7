// Package ticketing is the root of a self-hosted discussion and moderation server whose rules are hot-swappable
// WebAssembly plugins.
//
// Posts and comments travel over an event bus to the rules. Content that the rules cannot decide becomes a ticket for a
// moderator. Each service is a set of actors whose state is replicated with Raft and stored in Pebble, behind one HTTP
// gateway. The binary, [ticketing/cmd/ticketing], runs the same code on a single node and in a cluster.
//
// # Public packages
//
// Other modules may import two packages, and the types of [ticketing/api] and [ticketing/domain] in their signatures:
//
//   - [ticketing/client] calls the HTTP API.
//   - [ticketing/plugins/sdk/go] is the SDK for rules that are written in Go.
//
// A release breaks them only with an upgrade step in its changelog. All other packages change freely.
//
// # Reading the code
//
// Follow a comment through the server:
//
//  1. [ticketing/gateway/content] validates the request.
//  2. [ticketing/actors/comments] stores the comment and emits an event, which [ticketing/runtime/shard] commits in one
//     Raft entry.
//  3. [ticketing/actors/moderation] decides, and runs the rules in [ticketing/plugins/host].
//  4. [ticketing/actors/tickets] opens a ticket if the comment is held.
//  5. [ticketing/actors/query] adds the comment to the read model, from which pages are served.
//
// [ticketing/node] connects these parts. docs/internals/architecture.md describes the design and its invariants.
package ticketing
