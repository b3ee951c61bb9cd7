package cluster

import (
	"encoding/binary"
	"fmt"
	"math"
	"os"
	"slices"

	"golang.org/x/sys/unix"
)

// socketOf returns the inode of the loopback TCP socket that connects two ports, or 0 if it no longer exists. Both
// ports are needed, because the kernel reuses a source port for different destinations.
//
// It queries the single socket with sock_diag(7). Listing all sockets would take milliseconds per connection.
func socketOf(from, to int) uint64 {
	fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, unix.NETLINK_SOCK_DIAG)
	if err != nil {
		return 0
	}
	defer unix.Close(fd)
	loopback := [16]byte{127, 0, 0, 1}
	q := socketQuestion{
		Family:   unix.AF_INET,
		Protocol: unix.IPPROTO_TCP,
		States:   math.MaxUint32,
		Hosts:    [2][16]byte{loopback, loopback},
		Cookie:   math.MaxUint64,
	}
	q.Header = unix.NlMsghdr{Len: uint32(binary.Size(q)), Type: unix.SOCK_DIAG_BY_FAMILY, Flags: unix.NLM_F_REQUEST}
	binary.BigEndian.PutUint16(q.Ports[0][:], uint16(from))
	binary.BigEndian.PutUint16(q.Ports[1][:], uint16(to))
	b, _ := binary.Append(nil, binary.NativeEndian, q) // cannot fail for a fixed-size value
	if _, err := unix.Write(fd, b); err != nil {
		return 0
	}
	var a socketAnswer
	b = make([]byte, binary.Size(a))
	if _, err := unix.Read(fd, b); err != nil {
		return 0
	}
	if _, err := binary.Decode(b, binary.NativeEndian, &a); err != nil || a.Header.Type != q.Header.Type {
		return 0
	}
	return uint64(a.Inode)
}

// socketQuestion is a netlink message with Linux's inet_diag_req_v2.
type socketQuestion struct {
	Header           unix.NlMsghdr
	Family, Protocol uint8
	_                uint16
	States           uint32
	Ports            [2][2]byte
	Hosts            [2][16]byte
	_                uint32
	Cookie           uint64
}

// socketAnswer is a netlink message with Linux's inet_diag_msg.
type socketAnswer struct {
	Header unix.NlMsghdr
	_      [68]byte
	Inode  uint32
}

// holds reports whether a process has a socket open. It checks the highest descriptors first, because new sockets
// usually have them.
func holds(pid int, socket uint64) bool {
	d, err := os.Open(fmt.Sprintf("/proc/%d/fd", pid))
	if err != nil {
		return false
	}
	defer d.Close()
	names, err := d.Readdirnames(-1)
	if err != nil {
		return false
	}
	want := fmt.Sprintf("socket:[%d]", socket)
	dir := int(d.Fd())
	target := make([]byte, 32)
	for _, name := range slices.Backward(names) {
		if n, err := unix.Readlinkat(dir, name, target); err == nil && string(target[:n]) == want {
			return true
		}
	}
	return false
}
