//go:build !linux

package hugepages

import "time"

// CollapseHeap does nothing on this system.
func CollapseHeap(time.Duration) error { return nil }
