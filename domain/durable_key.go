package domain

// A DurableKey names a key that is derived from the cluster's secret, and that a restore keeps even if it replaces that
// secret. Backups contain these keys unencrypted, so they may identify data, but must never grant access.
type DurableKey string

// The durable keys. Each value is the purpose from which the key is derived.
const (
	DurableLinkKey   DurableKey = "ticketing author links 1" // hashes mailboxes and callers' link keys
	DurableExportKey DurableKey = "ticketing default space"  // identifies the default space in exports
)

// DurableKeys returns the names of all durable keys.
func DurableKeys() []DurableKey { return []DurableKey{DurableLinkKey, DurableExportKey} }
