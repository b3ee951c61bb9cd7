package domain

// SettingsReport describes what a node must have in common with the other nodes.
type SettingsReport struct {
	// LocalImages is set if the node's data directory has images that no bucket has.
	LocalImages bool `cbor:"1,keyasint,omitempty"`
}
