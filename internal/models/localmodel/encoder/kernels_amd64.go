//go:build !purego

package encoder

import "golang.org/x/sys/cpu"

func fastest() *kernels {
	if !cpu.X86.HasAVX2 || !cpu.X86.HasFMA {
		return portable()
	}
	return &kernels{multiplyAVX2, quantizeAVX2, combineAVX2, softmaxAVX2, geluAVX2, addNormAVX2}
}

func multiplyAVX2(t *tile)
func quantizeAVX2(to []int16, x []float32) (scale float32)
func combineAVX2(y *[headWidth]float32, weights, rows []float32, stride int)
func softmaxAVX2(x []float32)
func geluAVX2(x []float32)
func addNormAVX2(x, y *[Width]float32, norm *Norm)
