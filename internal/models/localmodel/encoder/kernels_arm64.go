//go:build !purego

package encoder

import "golang.org/x/sys/cpu"

// Every arm64 CPU has NEON. Only the matrix kernel gains from the dot product extension.
func fastest() *kernels {
	k := &kernels{multiplyNEON, quantizeNEON, combineNEON, softmaxNEON, geluNEON, addNormNEON}
	if cpu.ARM64.HasASIMDDP {
		k.multiply = multiplyDot
	}
	return k
}

func multiplyNEON(t *tile)
func multiplyDot(t *tile)
func quantizeNEON(to []int16, x []float32) (scale float32)
func combineNEON(y *[headWidth]float32, weights, rows []float32, stride int)
func softmaxNEON(x []float32)
func geluNEON(x []float32)
func addNormNEON(x, y *[Width]float32, norm *Norm)
