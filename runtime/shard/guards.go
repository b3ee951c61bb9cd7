//go:build !chaos_nofence && !chaos_nodedupe && !chaos_nocursor

package shard

// Safety mechanisms that the chaos build tags disable one at a time, to prove that the tests detect their absence. No
// other build sets these tags.
const (
	fencing    = true // an entry is executed only on the state that it was evaluated on
	dedupe     = true // a retry of a committed command gets the original reply
	cursorRule = true // a delivery is applied only if it starts at the stored cursor
)
