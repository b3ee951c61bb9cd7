package domain

import "testing"

func TestImageSearchSelects(t *testing.T) {
	hash := func(bits int) (h PDQ) { // differs from hash(0) in that many bits
		h[31] = 1
		for i := range bits {
			h[i/8] |= 1 << (i % 8)
		}
		return h
	}
	sum := func(s string) Digest { return DigestOf([]byte(s)) }
	search := ImageSearch{Near: []Digest{sum("confirmed"), Digest(hash(200))}, ImageHashes: ImageHashes{
		SHA256: sum("upload"), CopySHA256: sum("copy"), PDQ: hash(0), Quality: 100, Variants: []PDQ{hash(190)}}}
	for name, tc := range map[string]struct {
		image           Image
		action, preview bool
	}{
		"the same file":           {Image{SHA256: sum("upload")}, true, true},
		"our copy, sent again":    {Image{SHA256: sum("copy")}, true, true},
		"confirmed":               {Image{SHA256: sum("confirmed"), PDQ: hash(31), Quality: 50}, true, true},
		"left out":                {Image{SHA256: sum("other"), PDQ: hash(0), Quality: 100}, false, true},
		"mirrored":                {Image{PDQ: hash(100), Variants: []PDQ{hash(4)}, Quality: 100}, false, true},
		"a hash of a rotation":    {Image{PDQ: hash(200), Quality: 100}, true, true},
		"too distant":             {Image{SHA256: sum("confirmed"), PDQ: hash(32), Quality: 100}, false, false},
		"featureless":             {Image{SHA256: sum("confirmed"), PDQ: hash(0), Quality: 49}, false, false},
		"without any hash at all": {Image{}, false, false},
	} {
		preview, images := search, []Image{{}, tc.image}
		if preview.AnyNear = true; search.Selects(images) != tc.action || preview.Selects(images) != tc.preview {
			t.Errorf("%s: the action selects it: %t, the preview: %t", name, search.Selects(images), preview.Selects(images))
		}
	}
}
