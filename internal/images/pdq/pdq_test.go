package pdq

import (
	"math/rand/v2"
	"testing"
)

func TestKnownHash(t *testing.T) {
	got := Hash(300, 200, func(y int, luma []float32) {
		for x := range luma {
			luma[x] = Luma(uint8(x*x/97+3*y), uint8(x*y/61), uint8(y*y/53+x))
		}
	})
	const want = "db2a507aa754ca9595bd692b966eacc0118a6354d4a5adcdeb181a63eb863e3c" // from pdqhash 0.2.8
	if got.Hashes[0].String() != want || got.Quality != 100 {
		t.Errorf("hash %s, quality %d", got.Hashes[0], got.Quality)
	}
}

// boxFilter is the plain form of one pass.
func boxFilter(length int, at func(int) *float32) {
	width, out := window(length), make([]float32, length)
	var sum, count float32
	for i := range length + width/2 {
		if i < length {
			sum, count = sum+*at(i), count+1
		}
		if i >= width {
			sum, count = sum-*at(i - width), count-1
		}
		if i >= width/2 {
			out[i-width/2] = sum / count
		}
	}
	for i, value := range out {
		*at(i) = value
	}
}

func TestStreamingEqualsFourWholePasses(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	sizes := [][2]int{{5, 5}, {63, 65}, {128, 129}, {257, 256}, {5, 2000}, {2000, 5}}
	for range 30 {
		sizes = append(sizes, [2]int{5 + random.IntN(700), 5 + random.IntN(700)})
	}
	for _, size := range sizes {
		width, height := size[0], size[1]
		pixels := make([]float32, width*height)
		for i := range pixels {
			pixels[i] = 255 * random.Float32()
		}
		got := downsample(width, height, func(y int, luma []float32) { copy(luma, pixels[y*width:]) })
		for range 2 {
			for y := range height {
				boxFilter(width, func(x int) *float32 { return &pixels[y*width+x] })
			}
			for x := range width {
				boxFilter(height, func(y int) *float32 { return &pixels[y*width+x] })
			}
		}
		for i := range gridSize * gridSize {
			y, x := i/gridSize, i%gridSize
			if want := pixels[samplePosition(y, height)*width+samplePosition(x, width)]; got[y][x] != want {
				t.Fatalf("%d × %d: sample (%d, %d) is %v, want %v", width, height, x, y, got[y][x], want)
			}
		}
	}
}
