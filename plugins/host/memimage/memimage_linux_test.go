//go:build amd64 || arm64

package memimage

import (
	"bytes"
	"os"
	"runtime/debug"
	"sync"
	"testing"

	"golang.org/x/sys/unix"

	"ticketing/test/testutil/assert"
)

const size = 256 << 10

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func newImage(t *testing.T, dir string) *Image {
	im := must(Write(dir, bytes.Repeat([]byte{7}, size)))
	t.Cleanup(im.Close)
	return im
}

func overlaid(t *testing.T, im *Image) *Memory {
	m := must(Reserve(2 * size))
	t.Cleanup(m.Close)
	must(0, m.Overlay(im))
	return m
}

func TestWritesStayInTheirMemory(t *testing.T) {
	dir := t.TempDir()
	im := newImage(t, dir)
	first := overlaid(t, im)
	first.Bytes()[5] = 1
	first.Bytes()[size] = 2

	second := overlaid(t, im)
	assert.Equal(t, "the first memory", first.Bytes()[4:6], []byte{7, 1})
	assert.Equal(t, "the second memory", []byte{second.Bytes()[5], second.Bytes()[size]}, []byte{7, 0})
	assert.Equal(t, "the image", im.Bytes()[5], 7)
	assert.Equal(t, "files in the directory", len(must(os.ReadDir(dir))), 0)
}

// The kernel reports a page beyond the end of a file like one that the disk cannot read.
func TestReadErrorGivesZeros(t *testing.T) {
	im := newImage(t, t.TempDir())
	unaffected := overlaid(t, newImage(t, t.TempDir()))
	first := overlaid(t, im)
	second := overlaid(t, im)
	must(0, im.file.Truncate(0))

	assert.Equal(t, "a byte of the memory", first.Bytes()[size-1], 0)
	assert.Equal(t, "damage", []bool{first.Damaged(), second.Damaged()}, []bool{true, false})

	var readers sync.WaitGroup
	for range 8 {
		readers.Go(func() { assert.Equal(t, "zeros in the image", bytes.Count(im.Bytes(), []byte{0}), size) })
	}
	readers.Wait()
	assert.Equal(t, "damage", []bool{second.Damaged(), unaffected.Damaged()}, []bool{true, false})
	assert.Equal(t, "a byte of another memory", unaffected.Bytes()[0], 7)

	first.Close()
	assert.Equal(t, "damage in a reused region", overlaid(t, unaffected.image).Damaged(), false)
}

func TestOtherBusErrorsReachGo(t *testing.T) {
	newImage(t, t.TempDir())
	empty := must(os.CreateTemp(t.TempDir(), ""))
	defer empty.Close()
	b := must(unix.Mmap(int(empty.Fd()), 0, size, unix.PROT_READ, unix.MAP_SHARED))
	defer unix.Munmap(b)

	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() { assert.Equal(t, "Go has panicked", recover() != nil, true) }()
	t.Errorf("the read gave %d", b[0])
}

func TestRegionsRunOut(t *testing.T) {
	im := newImage(t, t.TempDir())
	for range maxRegions - 1 {
		overlaid(t, im)
	}

	m := must(Reserve(size))
	defer m.Close()
	assert.Equal(t, "one more fails", m.Overlay(im) != nil, true)
}
