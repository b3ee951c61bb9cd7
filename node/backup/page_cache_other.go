//go:build !linux

package backup

import "os"

// dropCachedPages has no portable equivalent.
func dropCachedPages(*os.File) {}
