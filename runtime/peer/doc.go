// Package peer connects the nodes of a cluster. Every connection uses mutual TLS 1.3 with certificates from the
// cluster's own certificate authority, and a peer without a valid certificate gets no response. A node listens on one
// port, where ALPN separates gRPC ("h2") from plain streams ("ticketing/1").
//
// # Certificates
//
// Certificates use ECDSA P-256. The authority's certificate has the URI ticketing://<cluster>. A node's certificate has
// the URI ticketing://<cluster>/<node> and both the client and server extended key usages. Host names are ignored: the
// certificate identifies the node at any address. There are no intermediates and no revocation lists. Membership is
// checked on every new connection instead; see [Config.Admit].
//
// # Streams
//
// The dialing side sends a header: the length of the rest (2 bytes, big endian, at most 4096), the length of the
// purpose (1 byte), the purpose and an argument. The other side responds with one byte. Zero accepts the stream, and
// the purpose defines all further data in both directions. Any other value is the length of a UTF-8 error message,
// after which the connection is closed.
//
// # Join tokens
//
// A token has the form ticketing1.<payload>.<signature>, with both parts in unpadded URL-safe base64. The payload is a
// JSON object with the fields c (cluster), n (node), i (random ID) and e (expiry in Unix seconds). The signature is the
// authority's ASN.1 signature over the SHA-256 of "ticketing join token\x00" followed by the payload.
package peer
