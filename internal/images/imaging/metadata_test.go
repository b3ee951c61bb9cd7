package imaging

import (
	"bytes"
	"encoding/binary"
	"path/filepath"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

// iccProfile returns a profile's header followed by data.
func iccProfile(colorSpace string, data []byte) []byte {
	profile := append(make([]byte, 128), data...)
	binary.BigEndian.PutUint32(profile, uint32(len(profile)))
	copy(profile[16:], colorSpace)
	copy(profile[36:], "acsp")
	return profile
}

// withMetadata returns a file of each format that has metadata. The JPEG has the profile in two parts.
func withMetadata(t testing.TB, exif, profile []byte) [][]byte {
	photo, half := testimage.Photo(1, 16, 8), len(profile)/2
	jpeg := testimage.WithSegment(testimage.JPEG(photo), markerAPP1, append([]byte(exifPrefix), exif...))
	jpeg = testimage.WithSegment(jpeg, markerAPP2, append([]byte(jpegProfilePrefix+"\x02\x02"), profile[half:]...))
	jpeg = testimage.WithSegment(jpeg, markerAPP2, append([]byte(jpegProfilePrefix+"\x01\x02"), profile[:half]...))
	compressed := append([]byte("name\x00\x00"), deflated(profile)...)
	png := testimage.WithChunk(testimage.WithChunk(testimage.PNG(photo), "eXIf", exif), "iCCP", compressed)
	webp := extendedWebP(readFile(t, "testdata/black-white.webp"), 32, 16, riffChunk("ICCP", profile), riffChunk("EXIF", exif))
	return [][]byte{jpeg, png, webp}
}

// drawEXIF places an orientation among other entries, in either byte order, at any offset.
func drawEXIF(t *rapid.T, orientation int) []byte {
	order, magic := binary.AppendByteOrder(binary.LittleEndian), "II*\x00"
	if rapid.Bool().Draw(t, "big endian") {
		order, magic = binary.BigEndian, "MM\x00*"
	}
	gap := rapid.SliceOfN(rapid.Byte(), 0, 20).Draw(t, "gap")
	tags := rapid.SliceOfN(rapid.Uint16Range(0x100, 0x111), 0, 10).Draw(t, "tags")
	tags = slices.Insert(tags, rapid.IntRange(0, len(tags)).Draw(t, "position"), 0x112)
	exif := order.AppendUint16(append(order.AppendUint32([]byte(magic), uint32(8+len(gap))), gap...), uint16(len(tags)))
	for _, tag := range tags {
		value := uint16(orientation)
		if tag != 0x112 {
			value = value%8 + 1
		}
		exif = order.AppendUint32(order.AppendUint16(order.AppendUint16(exif, tag), 3), 1)
		exif = append(order.AppendUint16(exif, value), 0, 0)
	}
	return append(exif, rapid.SliceOf(rapid.Byte()).Draw(t, "rest")...)
}

func TestMetadataIsFoundAnywhere(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		orientation := rapid.IntRange(1, 8).Draw(r, "orientation")
		profile := iccProfile("RGB ", rapid.SliceOf(rapid.Byte()).Draw(r, "profile"))
		padded := slices.Concat(profile, rapid.SliceOf(rapid.Byte()).Draw(r, "after the profile"))
		for _, file := range withMetadata(t, drawEXIF(r, orientation), padded) {
			if m := metadataOf(t, file); m.orientation != orientation || !bytes.Equal(m.profile, profile) {
				r.Errorf("%.4q: orientation %d, profile %q", file, m.orientation, m.profile)
			}
		}
	})
}

func TestOnlySmallRGBProfilesAreCopied(t *testing.T) {
	largest := iccProfile("RGB ", make([]byte, maxProfile-128))
	for name, tc := range map[string]struct{ profile, want []byte }{
		"largest":   {largest, largest},
		"too large": {iccProfile("RGB ", make([]byte, maxProfile)), nil},
		"CMYK":      {iccProfile("CMYK", nil), nil},
		"truncated": {largest[:1000], nil},
	} {
		for _, file := range withMetadata(t, nil, tc.profile) {
			facts, files := convert(t, file)
			for _, f := range files[:domain.ImageBlurred] {
				if pixelsOf(t, f); !bytes.Equal(metadataOf(t, f.Data).profile, tc.want) {
					t.Errorf("%s in %s: the copy has another profile", name, facts.Format)
				}
			}
		}
	}
}

func seedFiles(t testing.TB) [][]byte {
	files := withMetadata(t, testimage.EXIF(6), iccProfile("RGB ", nil))
	files = append(files, animatedPNG(testimage.Photo(1, 8, 8), testimage.Photo(2, 6, 8), testimage.Photo(3, 8, 8)))
	files = append(files, testimage.Progressive(20, 20), withInkProfile(t, inkProfile()),
		testimage.WithChunk(testimage.PNG(palettedPhoto()), "gAMA", []byte{0, 1, 0, 0}))
	for _, pattern := range []string{"testdata/*.webp", "testdata/*.gif", "testdata/*.jpg"} {
		paths, _ := filepath.Glob(pattern)
		for _, path := range paths {
			files = append(files, readFile(t, path))
		}
	}
	return files
}

func checkMetadata(t *testing.T, file []byte) {
	f, err := detect(file)
	if err != nil {
		return
	}
	m := f.metadata(slices.Clip(file))
	_, _ = f.config(slices.Clip(file)) // must not panic
	if m.orientation < 0 || m.orientation > 8 || len(m.profile) > maxProfile || !(m.bytesPerPixel >= 0) || m.extraBytes < 0 {
		t.Errorf("%+v", m)
	}
}

func TestMetadataOfEveryPrefix(t *testing.T) {
	for _, file := range seedFiles(t) {
		for n := range min(len(file), 1500) {
			checkMetadata(t, file[:n])
		}
	}
}

func FuzzMetadata(f *testing.F) {
	for _, file := range seedFiles(f) {
		f.Add(file)
	}
	f.Fuzz(checkMetadata)
}

// Every file is either refused as the client's fault, or becomes copies that can be decoded.
func FuzzConvert(f *testing.F) {
	for _, file := range seedFiles(f) {
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		if s, err := open(file); err == nil && s.width*s.height > 1<<16 {
			return // too slow
		}
		_, files, err := NewDecoder().ConvertImage(t.Context(), file)
		if kind := domain.KindOf(err); err != nil && kind != domain.Invalid && kind != domain.TooLarge {
			t.Fatal(err)
		} else if err == nil {
			pixelsOf(t, files[domain.ImageFull])
		}
	})
}
