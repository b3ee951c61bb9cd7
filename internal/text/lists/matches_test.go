package lists

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
)

func matchesOf(t *testing.T, kind string, entries []string, texts ...string) (m *Matches, counts []string) {
	t.Helper()
	tally, err := NewTally(kind, entries)
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range texts {
		tally.Add(text, Source{})
	}

	m = tally.Matches()
	for _, e := range m.Entries {
		counts = append(counts, fmt.Sprint(e.Entry, " ", e.Count))
	}
	return m, counts
}

func TestTallyCountsEveryEntryOncePerText(t *testing.T) {
	long := strings.Repeat("é", 100)
	m, counts := matchesOf(t, domain.ListWords, []string{"casino", "leek", "great post", "post*"},
		long+" Great  Post "+long, "A great post, a great post", "ᴘᴏsᴛs", "A leek", "Nothing")

	if want := []string{"post* 3", "great post 2", "leek 1"}; !slices.Equal(counts, want) {
		t.Errorf("got %q, want %q", counts, want)
	}
	if m.Texts != 5 || m.Matched != 4 || m.Remaining != 1 {
		t.Errorf("got %+v", m)
	}
	want := Sample{Before: "…" + long[:58] + " ", Match: "Great  Post", After: " " + long[:60] + "…"}
	if got := m.Entries[1].Samples[0]; got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestTallyOfDomains(t *testing.T) {
	_, counts := matchesOf(t, domain.ListDomains, []string{"a.example", "xn--bcher-kva.example"},
		"https://bücher.example/ and xn--bcher-kva.example", "www.bücher.example", "https://nota.example")
	if want := []string{"xn--bcher-kva.example 2"}; !slices.Equal(counts, want) {
		t.Errorf("got %q, want %q", counts, want)
	}
}

func TestTallyNamesALimitedNumberOfEntries(t *testing.T) {
	var entries []string
	for i := range MaxMatchedEntries + 2 {
		entries = append(entries, fmt.Sprint("w", i))
	}
	text := strings.Join(entries, " ")

	m, _ := matchesOf(t, domain.ListWords, entries, text, text)
	if len(m.Entries) != MaxMatchedEntries || m.More != 2 || m.Remaining != 2 {
		t.Errorf("%d entries, %d more, and %d texts remain", len(m.Entries), m.More, m.Remaining)
	}
}
