//go:build !linux

package seaweedfs

import "syscall"

func processAttributes() *syscall.SysProcAttr { return nil }
