package edge

import (
	"net"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// maxUnsent is how much a socket accepts beyond what the client has room for. Without a limit, the kernel would buffer
// several megabytes for each client that does not read. Data in flight does not count, so downloads stay as fast.
const maxUnsent = 64 << 10

func limitUnsent(nc net.Conn) {
	controlSocket(nc, func(fd uintptr) {
		_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, maxUnsent) // it may not be TCP
	})
}

// unsentBytes returns how much of what was written to a connection the kernel has not sent, or 0 if that is unknown.
func unsentBytes(nc net.Conn) (unsent int) {
	controlSocket(nc, func(fd uintptr) { unsent, _ = unix.IoctlGetInt(int(fd), unix.SIOCOUTQNSD) })
	return unsent
}

// socketMemory returns the bytes that the kernel holds for a connection in both directions, or 0 if that is unknown.
func socketMemory(nc net.Conn) int64 {
	var info [unix.SK_MEMINFO_VARS]uint32
	controlSocket(nc, func(fd uintptr) {
		size := uint32(unsafe.Sizeof(info))
		_, _, _ = unix.Syscall6(unix.SYS_GETSOCKOPT, fd, unix.SOL_SOCKET, unix.SO_MEMINFO, // a failure leaves zeros
			uintptr(unsafe.Pointer(&info)), uintptr(unsafe.Pointer(&size)), 0)
	})
	return int64(info[unix.SK_MEMINFO_RMEM_ALLOC]) + int64(info[unix.SK_MEMINFO_WMEM_QUEUED])
}

// controlSocket calls do with the descriptor of a connection, if it has one and is still open.
func controlSocket(nc net.Conn, do func(fd uintptr)) {
	sc, ok := nc.(syscall.Conn)
	if !ok {
		return
	}
	if raw, err := sc.SyscallConn(); err == nil {
		_ = raw.Control(do)
	}
}
