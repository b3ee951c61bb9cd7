package raid

import (
	"runtime"
	"testing"
	"weak"

	"ticketing/domain"
)

func TestPooledSketcherReleasesTheDetector(t *testing.T) {
	d := NewDetector(Config{Site: func() *domain.Site { return new(domain.Site) },
		Addresses: func(string) []string { return nil }})
	d.Fingerprint(&domain.Item{Text: "Get your free skins today at https://skins.example/free"})
	ref := weak.Make(d)

	runtime.GC() // only once, because a second collection empties the pool
	if ref.Value() != nil {
		t.Error("an unused detector is still reachable")
	}
}
