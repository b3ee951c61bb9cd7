//go:build (!amd64 && !arm64) || purego

package encoder

func fastest() *kernels { return portable() }
