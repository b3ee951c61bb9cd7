//go:build !linux

package host

func collapse([]byte) {}
