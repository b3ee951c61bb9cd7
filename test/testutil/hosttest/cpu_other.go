//go:build !unix

package hosttest

import "time"

// CPU returns 0, because CPU time is not measured on this platform.
func CPU() time.Duration { return 0 }

// ChildCPU returns 0, as CPU does.
func ChildCPU() time.Duration { return 0 }
