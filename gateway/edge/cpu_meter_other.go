//go:build !unix

package edge

import "time"

// processCPU is not known on this system, so only the number of reads is limited.
func processCPU() time.Duration { return 0 }
