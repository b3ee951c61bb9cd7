package hugepages

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

const (
	smallPage = 4 << 10
	hugePage  = 2 << 20

	// maxAbsent is how many of a huge page's small pages may be without physical memory. Collapsing allocates them, so
	// this limits the growth of the process to a fifteenth.
	maxAbsent = hugePage / smallPage / 16
)

// CollapseHeap moves the densely used parts of the Go heap to huge pages, and stops early once timeout has passed. Call
// it again as the heap grows; parts that were already moved cost almost nothing. Unlike MADV_HUGEPAGE, it leaves no
// flag that would make the kernel refill memory that the runtime has released.
//
// An error means that the kernel lacks the feature or a free huge page, and that an early retry would be wasted.
func CollapseHeap(timeout time.Duration) error {
	if !onRequest() {
		return nil
	}

	maps, err := os.ReadFile("/proc/self/maps")
	if err != nil {
		return err
	}

	inHeap := uintptr(unsafe.Pointer(unsafe.SliceData(maps)))
	start, end := mappingAt(string(maps), inHeap)
	return collapseDense(start, end, time.Now().Add(timeout))
}

// onRequest reports whether the kernel provides pages of hugePage bytes, but only to processes that ask for them.
func onRequest() bool {
	mode, err := os.ReadFile("/sys/kernel/mm/transparent_hugepage/enabled")
	return err == nil && bytes.Contains(mode, []byte("[madvise]")) && os.Getpagesize() == smallPage
}

// mappingAt returns the range in the text of /proc/self/maps that contains an address, or an empty range.
func mappingAt(maps string, address uintptr) (start, end uintptr) {
	for line := range strings.Lines(maps) {
		if _, err := fmt.Sscanf(line, "%x-%x", &start, &end); err == nil && start <= address && address < end {
			return start, end
		}
	}
	return 0, 0
}

// collapseDense collapses each aligned hugePage of a range that is dense.
func collapseDense(start, end uintptr, deadline time.Time) error {
	first := (start + hugePage - 1) &^ (hugePage - 1)
	for at := first; at+hugePage <= end && time.Now().Before(deadline); at += hugePage {
		if !isDense(at) {
			continue
		}

		_, _, errno := unix.Syscall(unix.SYS_MADVISE, at, hugePage, unix.MADV_COLLAPSE)
		if errno != 0 && errno != unix.EAGAIN { // EAGAIN: one of the pages is locked for the moment
			return os.NewSyscallError("madvise", errno)
		}
	}
	return nil
}

// isDense reports whether at most maxAbsent pages of the hugePage at an address are not resident.
func isDense(address uintptr) bool {
	var resident [hugePage / smallPage]byte
	_, _, errno := unix.Syscall(unix.SYS_MINCORE, address, hugePage, uintptr(unsafe.Pointer(&resident)))
	return errno == 0 && bytes.Count(resident[:], []byte{0}) <= maxAbsent
}
