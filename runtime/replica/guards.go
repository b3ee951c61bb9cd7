//go:build !chaos_noquorum

package replica

// quorum makes the leader wait for its followers. The chaos_noquorum build tag disables it, to prove that the tests
// detect its absence. No other build sets the tag.
const quorum = true
