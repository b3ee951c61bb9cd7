package seaweedfs

import "syscall"

// processAttributes end the server even if the test binary crashes.
func processAttributes() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
}
