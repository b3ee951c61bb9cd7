package raid

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/domain"
)

// Small raids differ from templates only in where their copies were changed.
func TestFewAuthors(t *testing.T) {
	const text = "Everyone should move to our much better forum before this one closes for good"
	for name, tc := range map[string]struct {
		copy   func(i int) string
		heldAt int
	}{
		"identical": {func(int) string { return text }, domain.RaidTextAuthors},
		"signed":    {func(i int) string { return fmt.Sprint(text, ", says Kim", i) }, domain.RaidTextAuthors},
		"address":   {func(int) string { return "watch this https://youtu.be/abc?si=1" }, domain.RaidTextAuthors},
		"changed in different places": {func(i int) string {
			words := strings.Fields(text)
			words[i%len(words)] = fmt.Sprint("word", i)
			return strings.Join(words, " ")
		}, domain.RaidTextAuthors},
		"changed in one place": {func(i int) string { return fmt.Sprint(text, " word", i) }, domain.RaidCrowdAuthors},
	} {
		s, n := newStream(), 1
		for ; n < raidCopies && !s.post(0, tc.copy(n-1)).Raid; n++ {
		}
		if n != tc.heldAt || len(s.joined) != n {
			t.Errorf("%s: %d of %d copies held, want %d", name, len(s.joined), n, tc.heldAt)
		}
	}
}

func TestBystandersWhoQuoteARaidAreNotHeld(t *testing.T) {
	s := newStream()
	for range raidCopies {
		s.post(0, english+" https://spam.example/join")
	}
	for _, reply := range []string{"Please ban them", "Is this true?", "Reported.", "Not again", "Nice try"} {
		if m := s.post(0, "> "+english+" https://spam.example/join\n\n"+reply); m.Holds() {
			t.Errorf("%q: %+v", reply, m)
		}
	}
}

// withoutRoles returns a candidate as events from before format 7 have it: with only the author's distinctive words.
func withoutRoles(c *domain.RaidCandidate) *domain.RaidCandidate {
	out := *c
	out.Sketch = nil
	out.Roles = nil
	out.Wording = 0
	out.Domains = nil

	weight := 0
	for i, r := range c.Roles {
		if roleOf(r) == roleOwn {
			out.Sketch = append(out.Sketch, c.Sketch[2*i:2*i+2]...)
			weight += int(r & weightMask)
		}
	}

	if weight < minCopy {
		out.Sketch = nil
	} else if isShort(c) {
		out.Sketch = append(out.Sketch, 0)
	}
	return &out
}

func TestCandidatesWithoutRolesStillMatch(t *testing.T) {
	s := newStream()
	for i := range uint64(domain.RaidTextAuthors) {
		c := s.Fingerprint(&domain.Item{Text: "Buy cheap pills from our pharmacy, with overnight delivery"})
		id := domain.NewID(0, s.at, i)
		c.Copy = domain.RaidCopy{Subject: id, Author: id, Decision: id}
		if m := s.Add(withoutRoles(c)); i+1 == domain.RaidTextAuthors && len(m.Copies) != domain.RaidTextAuthors {
			t.Errorf("%+v", m)
		}
	}
}
