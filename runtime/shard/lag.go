//go:build !chaos_lag

package shard

// maxLag is the longest delay that [Feed.Poll] adds to a page of events. The chaos_lag build tag sets it, to find code
// and tests that assume prompt delivery.
const maxLag = 0
