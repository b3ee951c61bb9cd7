//go:build !linux || !(amd64 || arm64)

package memimage

import "errors"

// Supported reports whether this system has images.
const Supported = false

// An Image is an immutable file.
type Image struct{}

// A Memory is a range of addresses outside the Go heap.
type Memory struct{}

// Write always fails on this system.
func Write(string, []byte) (*Image, error) { return nil, errors.ErrUnsupported }

// Reserve always fails on this system.
func Reserve(int) (*Memory, error) { return nil, errors.ErrUnsupported }

func (*Image) Bytes() []byte         { return nil }
func (*Image) Close()                {}
func (*Memory) Bytes() []byte        { return nil }
func (*Memory) Overlay(*Image) error { return errors.ErrUnsupported }
func (*Memory) Damaged() bool        { return false }
func (*Memory) Close()               {}
