package imaging

import (
	"bytes"
	"image/jpeg"
	"slices"
	"testing"
	"time"

	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testimage"
)

func cpuTime(work func()) time.Duration {
	start := hosttest.CPU()
	work()
	return hosttest.CPU() - start
}

// compare runs two measurements in turn, and reports their medians and the median of their ratios.
func compare(b *testing.B, ours func() time.Duration, name string, other func() time.Duration) {
	var first, second, ratios []float64
	for b.Loop() {
		x, y := ours().Seconds(), other().Seconds()
		first, second, ratios = append(first, 1000*x), append(second, 1000*y), append(ratios, x/y)
	}
	for unit, values := range map[string][]float64{"CPU-ms": first, name + "-CPU-ms": second, "x-" + name: ratios} {
		slices.Sort(values)
		b.ReportMetric(values[len(values)/2], unit)
	}
	b.ReportMetric(0, "ns/op")
}

// BenchmarkJPEG compares the work on a photo of 12 megapixels with decoding it alone.
func BenchmarkJPEG(b *testing.B) {
	upright := testimage.JPEG(testimage.Photo(1, 4000, 3000))
	sideways := testimage.WithEXIF(upright, 6)
	decode := func() time.Duration {
		return cpuTime(func() {
			if _, err := jpeg.Decode(bytes.NewReader(upright)); err != nil {
				b.Fatal(err)
			}
		})
	}
	run := func(name string, work func(b *testing.B)) {
		b.Run(name, func(b *testing.B) {
			compare(b, func() time.Duration { return cpuTime(func() { work(b) }) }, "decode", decode)
		})
	}
	run("check", func(b *testing.B) { inspect(b, upright) })
	run("check-sideways", func(b *testing.B) { inspect(b, sideways) })
	run("convert", func(b *testing.B) { convert(b, upright) })
	run("convert-sideways", func(b *testing.B) { convert(b, sideways) })
}
