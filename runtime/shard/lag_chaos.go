//go:build chaos_lag

package shard

import "time"

const maxLag = 250 * time.Millisecond
