//go:build amd64 || arm64

package memimage

import (
	"errors"
	"os"
	"slices"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Supported reports whether this system has images.
const Supported = true

const readWrite = unix.PROT_READ | unix.PROT_WRITE

// An Image is an immutable file. It is safe for concurrent use.
type Image struct {
	file *os.File
	view Memory
}

// Write returns an image in a directory. The length of data must be a multiple of 64 KiB.
func Write(dir string, data []byte) (*Image, error) {
	file, err := os.CreateTemp(dir, ".script-")
	if err != nil {
		return nil, err
	}

	im := &Image{file: file}
	if err := im.fill(data); err != nil {
		im.Close()
		return nil, err
	}
	return im, nil
}

func (im *Image) fill(data []byte) (err error) {
	if err := os.Remove(im.file.Name()); err != nil {
		return err
	}

	for piece := range slices.Chunk(data, 16<<10) { // a larger write makes a larger folio, which is mapped whole
		if _, err := im.file.Write(piece); err != nil {
			return err
		}
	}
	if err := im.file.Sync(); err != nil { // after a failed writeback, the kernel would read back other data
		return err
	}

	if im.view.b, err = unix.Mmap(int(im.file.Fd()), 0, len(data), unix.PROT_READ, unix.MAP_SHARED); err != nil {
		return err
	}
	im.view.guard, err = guard(im.view.b)
	return err
}

// Bytes returns the image's contents, which must not be modified. They are valid until Close.
func (im *Image) Bytes() []byte { return im.view.b }

// Close releases the image. The memories that it overlays must be closed first.
func (im *Image) Close() {
	im.view.Close()
	_ = im.file.Close() // nothing is left to write
}

// A Memory is a range of addresses outside the Go heap. Its pages take RAM from their first use.
type Memory struct {
	b     []byte
	guard *region // nil unless it maps a file
	image *Image
}

// Reserve returns a memory of zeros.
func Reserve(size int) (*Memory, error) {
	b, err := unix.Mmap(-1, 0, size, readWrite, unix.MAP_PRIVATE|unix.MAP_ANON|unix.MAP_NORESERVE)
	if err != nil {
		return nil, err
	}

	_ = unix.Madvise(b, unix.MADV_NOHUGEPAGE) // fails only if the kernel has no huge pages
	return &Memory{b: b}, nil
}

// Bytes returns the whole memory, which is valid until Close.
func (m *Memory) Bytes() []byte { return m.b }

// Overlay replaces the beginning of the memory with an image. It may be called once.
func (m *Memory) Overlay(im *Image) (err error) {
	size := len(im.Bytes())
	if size > len(m.b) {
		return errors.New("the image is larger than the memory")
	}
	if m.guard, err = guard(m.b[:size]); err != nil {
		return err
	}

	m.image = im
	_, err = unix.MmapPtr(int(im.file.Fd()), 0, unsafe.Pointer(&m.b[0]), uintptr(size), readWrite,
		unix.MAP_PRIVATE|unix.MAP_FIXED|unix.MAP_NORESERVE)
	return err
}

// Damaged reports whether a read of the memory or of its image has failed, and has given zeros instead.
func (m *Memory) Damaged() bool {
	return m.image != nil && (m.guard.isDamaged() || m.image.view.guard.isDamaged())
}

// Close releases the memory. Any later access to its bytes crashes the process.
func (m *Memory) Close() {
	if m.guard != nil {
		m.guard.release()
	}
	if m.b != nil {
		_ = unix.Munmap(m.b) // fails only for a range that is not mapped
	}
	*m = Memory{}
}
