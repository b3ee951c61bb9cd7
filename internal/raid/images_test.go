package raid

import (
	"math/rand/v2"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/internal/images/hashlist"
)

// An imagePoster feeds a detector with comments that consist of one image.
type imagePoster struct {
	*Detector
	at time.Time
	n  uint64
}

func newImagePoster() *imagePoster {
	return &imagePoster{at: time.UnixMilli(1_700_000_000_000), Detector: NewDetector(Config{
		Site: func() *domain.Site { return new(domain.Site) }, Addresses: func(string) []string { return nil }})}
}

func (p *imagePoster) post(space string, author uint64, hash domain.PDQ, quality uint8) Match {
	c := p.Fingerprint(&domain.Item{Space: space,
		Signals: &domain.Signals{Images: []domain.Image{{PDQ: hash, Quality: quality}}}})
	if c == nil {
		return Match{}
	}
	p.n++
	c.Copy = domain.RaidCopy{Subject: domain.NewID(0, p.at, p.n), Rev: 1, Author: domain.NewID(0, time.Time{}, author),
		Decision: domain.NewID(0, p.at, p.n)}
	return p.Add(c)
}

func randomPDQ(seed byte) (h domain.PDQ) {
	_, _ = rand.NewChaCha8([32]byte{seed}).Read(h[:])
	return h
}

func TestImageRaid(t *testing.T) {
	p, original := newImagePoster(), randomPDQ(1)
	copies := hashlist.Orientations(&domain.Image{PDQ: original, Quality: 100})
	var first Match
	for i, hash := range copies {
		hash[i] ^= 0xff
		p.post("", uint64(100+i), randomPDQ(byte(10+i)), 100)
		switch m := p.post("", uint64(i), hash, 100); {
		case m.Holds() != (i+1 >= domain.RaidTextAuthors):
			t.Fatalf("copy %d: %+v", i+1, m)
		case i+1 == domain.RaidTextAuthors:
			first = m
		case m.Raid && (m.First != first.First || !m.Image || len(m.Copies) != i+1):
			t.Errorf("copy %d is not in the same raid as all before it: %+v", i+1, m)
		}
	}
}

func TestImagesThatAreNoRaid(t *testing.T) {
	hash := randomPDQ(1)
	for name, post := range map[string]func(p *imagePoster, i uint64) Match{
		"one author":       func(p *imagePoster, _ uint64) Match { return p.post("", 1, hash, 100) },
		"low quality":      func(p *imagePoster, i uint64) Match { return p.post("", i, hash, domain.PDQMinQuality-1) },
		"different images": func(p *imagePoster, i uint64) Match { return p.post("", i, randomPDQ(byte(i)), 100) },
		"different spaces": func(p *imagePoster, i uint64) Match { return p.post(string(rune('a'+i)), i, hash, 100) },
		"too slow": func(p *imagePoster, i uint64) Match {
			p.at = p.at.Add(domain.RaidWindow/3 + time.Second)
			return p.post("", i, hash, 100)
		},
	} {
		p := newImagePoster()
		for i := range uint64(20) {
			if m := post(p, i); m.Raid {
				t.Errorf("%s: post %d is a raid", name, i+1)
			}
		}
	}
}
