//go:build !unix

package localmodel

import "os"

func tryLock(*os.File) bool { return true }
