package imaging

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/tool"
)

// python runs testdata/images.py, and decodes what it prints into result unless that is nil.
func python(t testing.TB, result any, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "../../../.ci/python/env/bin/python",
		append([]string{"-B", "testdata/images.py"}, args...)...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err == nil && result != nil {
		err = json.Unmarshal(out, result)
	}
	if err != nil {
		t.Fatalf("images.py %s: %v (did you run make deps?)\n%s", args[0], err, &stderr)
	}
}

func writeFile(t testing.TB, name string, data []byte) string {
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// savedByPillow returns the paths of a picture's variants, by default of all.
func savedByPillow(t testing.TB, picture image.Image, names ...string) []string {
	dir := t.TempDir()
	python(t, nil, append([]string{"save", writeFile(t, "picture.png", testimage.PNG(picture)), dir}, names...)...)
	paths, _ := filepath.Glob(filepath.Join(dir, "*"))
	return paths
}

// A reference is what Pillow and pdqhash say about a file.
type reference struct {
	Width, Height uint32
	Quality       uint8
	Hashes        []domain.PDQ
}

func references(t testing.TB, paths []string) (all []reference) {
	python(t, &all, append([]string{"hash"}, paths...)...)
	return all
}

// equals compares the variants in any order. Those of a transparent image on black have no counterpart.
func (r *reference) equals(facts domain.Image) bool {
	missing := func(h domain.PDQ) bool { return !slices.Contains(facts.Variants, h) }
	return facts.PDQ == r.Hashes[0] && facts.Quality == r.Quality &&
		(r.Quality < domain.PDQMinQuality || !slices.ContainsFunc(r.Hashes[1:], missing))
}

func TestHashesEqualPdqhash(t *testing.T) {
	tool.Need(t, ".ci/python/env/bin/python")
	random := rand.New(rand.NewPCG(1, 2))
	sizes := [][2]int{{5, 5}, {64, 64}, {63, 65}, {128, 128}, {129, 257}, {7, 3000}, {3000, 7}, {1920, 1080}}
	for range 24 {
		sizes = append(sizes, [2]int{5 + random.IntN(900), 5 + random.IntN(900)})
	}
	var paths []string
	for i, size := range sizes {
		m := testimage.Photo(uint64(i), size[0], size[1])
		for j := range m.Pix {
			switch {
			case j%4 == 3:
			case i%4 == 1: // noise
				m.Pix[j] = uint8(random.Uint32())
			case i%4 == 2: // low contrast, and so a low quality
				m.Pix[j] = 200 + m.Pix[j]/8
			case i%4 == 3: // flat areas, as in a drawing
				m.Pix[j] &= 0xc0
			}
		}
		paths = append(paths, writeFile(t, "image.png", testimage.PNG(m)))
	}
	for i, want := range references(t, paths) {
		if got := inspect(t, readFile(t, paths[i])); !want.equals(got) {
			t.Errorf("%v: %s with quality %d, want %s with %d", sizes[i], got.PDQ, got.Quality, want.Hashes[0], want.Quality)
		}
	}
}

// Lossless files must have the same hash as with Pillow's decoders. Meta accepts 10 bits between other decoders.
func TestFilesSavedByPillow(t *testing.T) {
	tool.Need(t, ".ci/python/env/bin/python")
	refused := map[string]string{"still.avif": "AVIF", "still.tiff": "TIFF",
		"still.bmp": "BMP", "still.pdf": "PDF", "progressive-restarts.jpg": "Save it again"}
	var paths []string
	for _, path := range savedByPillow(t, testimage.Photo(1, 523, 389)) {
		if want, ok := refused[filepath.Base(path)]; ok {
			t.Run(filepath.Base(path), func(t *testing.T) { wantRefusal(t, readFile(t, path), domain.Invalid, want) })
		} else if filepath.Base(path) != "black-white.webp" { // its hash is rounding noise
			paths = append(paths, path)
		}
	}
	for i, want := range references(t, paths) {
		name, file := filepath.Base(paths[i]), readFile(t, paths[i])
		t.Run(name, func(t *testing.T) {
			got, files := convert(t, file)
			meta, copied := metadataOf(t, file), files[domain.ImageFull].Data
			if d := got.PDQ.Distance(&want.Hashes[0]); d > 10 || !meta.lossy && !want.equals(got) {
				t.Errorf("the hashes differ in %d bits, with the qualities %d and %d", d, got.Quality, want.Quality)
			}
			if got.Width != want.Width || got.Height != want.Height || got.Animated != strings.HasPrefix(name, "animated") {
				t.Errorf("%d × %d, animated: %t", got.Width, got.Height, got.Animated)
			}
			if again := inspect(t, copied); got.PDQ.Distance(&again.PDQ) > 10 {
				t.Errorf("the copy's hash differs in %d bits", got.PDQ.Distance(&again.PDQ))
			}
			if profile := metadataOf(t, copied).profile; (profile != nil) != strings.HasPrefix(name, "profile") {
				t.Errorf("the copy has a color profile of %d bytes", len(profile))
			}
		})
	}
}

// A partner's list has either ThreatExchange's hash of a file, or that of pdqhash after a conversion to RGB.
func TestPartnersHashesMatch(t *testing.T) {
	tool.Need(t, ".ci/python/env/bin/python")
	paths := slices.DeleteFunc(savedByPillow(t, testimage.Photo(1, 523, 389)), func(path string) bool {
		_, err := open(readFile(t, path))
		return err != nil || slices.Contains([]string{"black-white.webp", "gray16.png"}, filepath.Base(path))
	})
	var hashes [][]domain.PDQ
	python(t, &hashes, append([]string{"partners"}, paths...)...)
	for i, path := range paths {
		facts := inspect(t, readFile(t, path))
		for _, hash := range hashes[i] {
			if d := distance(hash, facts); d > domain.PDQMatchDistance {
				t.Errorf("%s: %d bits from %s", filepath.Base(path), d, hash)
			}
		}
	}
}

func TestMemoryEstimateOfPillowFiles(t *testing.T) {
	tool.Need(t, ".ci/python/env/bin/python")
	for _, path := range savedByPillow(t, testimage.Photo(1, 1500, 1100), "gray16.png", "interlaced.gif",
		"lossless.webp", "lossy.webp", "transparent.webp", "444.jpg", "rgb.jpg", "cmyk.jpg", "progressive.jpg",
		"progressive-444.jpg", "progressive-cmyk.jpg", "cut-out.gif", "animated.webp") {
		t.Run(filepath.Base(path), func(t *testing.T) { wantEstimateHolds(t, readFile(t, path)) })
	}
}

// BenchmarkPdqhash compares the hashing of decoded pixels, in all eight orientations.
func BenchmarkPdqhash(b *testing.B) {
	for _, size := range [][2]int{{512, 512}, {4000, 3000}} {
		photo := testimage.Photo(1, size[0], size[1])
		path := writeFile(b, "photo.png", testimage.PNG(photo))
		b.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(b *testing.B) {
			hash := func() time.Duration { return cpuTime(func() { newRaster(photo, 1).hash(white) }) }
			compare(b, func() time.Duration { return min(hash(), hash(), hash()) }, "pdqhash", func() time.Duration {
				var seconds float64 // also the best of three
				python(b, &seconds, "time", path)
				return time.Duration(seconds * float64(time.Second))
			})
		})
	}
}
