//go:build !linux

package compile

// limitProcess does nothing on this platform, where only the wall-clock timeout limits a child.
func limitProcess(uint64) error { return nil }

// exitOnCPULimit does nothing, because no CPU time limit is set on this platform.
func exitOnCPULimit() {}
