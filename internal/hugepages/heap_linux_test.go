package hugepages

import (
	"bytes"
	"os"
	"regexp"
	"runtime"
	"strconv"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

func TestMappingAt(t *testing.T) {
	const maps = "00400000-00500000 r-xp 00000000 fe:00 12 /opt/my forum/ticketing\n" +
		"not a mapping\n" +
		"0c000000-0c400000 rw-p 00000000 00:00 0 [anon: Go: heap]\n" +
		"0c400000-10000000 ---p 00000000 00:00 0\n"
	for address, want := range map[uintptr][2]uintptr{
		0x0c000000: {0x0c000000, 0x0c400000},
		0x0c3fffff: {0x0c000000, 0x0c400000},
		0x0c400000: {0x0c400000, 0x10000000},
		0x00500000: {},
	} {
		if start, end := mappingAt(maps, address); [2]uintptr{start, end} != want {
			t.Errorf("%#x is in %#x-%#x, want %#x", address, start, end, want)
		}
	}
}

func TestReleasedMemoryStaysReleased(t *testing.T) {
	if os.Getpagesize() != smallPage {
		t.Skip("the package does nothing with this page size")
	}

	b, err := unix.Mmap(-1, 0, 2*hugePage, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANON)
	if err != nil {
		t.Fatal(err)
	}
	defer unix.Munmap(b)

	page := b[-uintptr(unsafe.Pointer(&b[0]))%hugePage:][:hugePage]
	start := uintptr(unsafe.Pointer(&page[0]))
	clear(page)
	if !isDense(start) {
		t.Fatal("a written range is not dense")
	}

	if err := unix.Madvise(page[:(maxAbsent+1)*smallPage], unix.MADV_DONTNEED); err != nil {
		t.Fatal(err)
	}
	if err := collapseDense(start, start+hugePage, time.Now().Add(time.Hour)); err != nil || isDense(start) {
		t.Errorf("a partly released range was collapsed (error: %v)", err)
	}
}

func TestCollapseHeap(t *testing.T) {
	const size = 16 * hugePage
	data := bytes.Repeat([]byte{7}, size)
	before := hugeBytes(t)

	err := CollapseHeap(time.Hour)
	if bytes.Count(data, []byte{7}) != size {
		t.Error("the heap's content changed")
	}
	if err != nil || !onRequest() {
		t.Logf("this kernel provides no huge pages on request (error: %v)", err)
	} else if after := hugeBytes(t); after < size/2 {
		t.Errorf("huge pages went from %d to %d bytes, with %d bytes in use", before, after, size)
	}
	runtime.KeepAlive(data)
}

// hugeBytes returns how much of the process's memory is in huge pages.
func hugeBytes(t *testing.T) int {
	t.Helper()
	rollup, err := os.ReadFile("/proc/self/smaps_rollup")
	match := regexp.MustCompile(`AnonHugePages: +(\d+) kB`).FindSubmatch(rollup)
	if match == nil {
		t.Fatalf("the kernel does not report huge pages (error: %v)", err)
	}

	kib, _ := strconv.Atoi(string(match[1]))
	return kib << 10
}
