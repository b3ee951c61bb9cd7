//go:build amd64 || arm64

package memimage

import (
	"errors"
	"sync"
	"sync/atomic"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The handler in assembly uses these constants too.
const (
	maxRegions = 4096
	pageLog2   = 12 // no system has smaller pages
	lengthBits = 24

	zerosProtection = readWrite
	zerosFlags      = unix.MAP_PRIVATE | unix.MAP_ANON | unix.MAP_FIXED | unix.MAP_NORESERVE
	sysMmap         = unix.SYS_MMAP
)

// The linter does not see uses in assembly.
var _ = [...]int{zerosProtection, zerosFlags, sysMmap}

// A region is a file mapping in which the handler repairs bus errors.
type region struct {
	// span has the first page above lengthBits, and the number of pages below, so that the handler reads both at once.
	// It is 0 if the region is unused.
	span    atomic.Uint64
	damaged atomic.Uint64 // set by the handler
}

// A signal handler belongs to the process, and can find only global variables.
var (
	regions    [maxRegions]region
	goAction   sigaction // for all other bus errors
	installing = sync.OnceValue(install)
)

// sigaction is the kernel's structure, which differs from that of C libraries.
type sigaction struct {
	handler uintptr
	_       [3]uint64 // the flags, the restorer and the mask
}

// handlerAddress returns the entry point of the signal handler.
func handlerAddress() uintptr

// install replaces the function of Go's handler, and keeps its signal stack and its mask.
func install() error {
	if err := changeAction(nil, &goAction); err != nil {
		return err
	}

	ours := goAction
	ours.handler = handlerAddress()
	return changeAction(&ours, nil)
}

func changeAction(next, previous *sigaction) error {
	const maskBytes = 8
	_, _, errno := unix.RawSyscall6(unix.SYS_RT_SIGACTION, uintptr(unix.SIGBUS), uintptr(unsafe.Pointer(next)),
		uintptr(unsafe.Pointer(previous)), maskBytes, 0, 0)
	if errno != 0 {
		return errno
	}
	return nil
}

// guard registers whole pages with the handler. The caller must release the region before it unmaps them.
func guard(b []byte) (*region, error) {
	if err := installing(); err != nil {
		return nil, err
	}

	span := uint64(uintptr(unsafe.Pointer(&b[0])))>>pageLog2<<lengthBits | uint64(len(b))>>pageLog2
	for i := range regions {
		if r := &regions[i]; r.span.Load() == 0 && r.span.CompareAndSwap(0, span) {
			return r, nil
		}
	}
	return nil, errors.New("too many memories are mapped")
}

func (r *region) isDamaged() bool { return r.damaged.Load() != 0 }

func (r *region) release() {
	r.damaged.Store(0)
	r.span.Store(0)
}
