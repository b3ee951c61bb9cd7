package raid

import (
	"compress/gzip"
	"encoding/csv"
	"flag"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"ticketing/domain"
)

var corpus = flag.String("corpus", "", "a gzipped CSV file with the columns source, toxicity and text")

// readCorpus returns the texts of each source, by whether they are toxic.
func readCorpus(t *testing.T) (harmless, toxic map[string][]string) {
	f, err := os.Open(*corpus)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	unzipped, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	rows, err := csv.NewReader(unzipped).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	harmless, toxic = map[string][]string{}, map[string][]string{}
	byLabel := map[string]map[string][]string{"0": harmless, "1": toxic}
	column := func(name string) int { return slices.Index(rows[0], name) }
	source, label, text := column("source"), column("toxicity"), column("text")
	for _, row := range rows[1:] {
		if texts := byLabel[row[label]]; texts != nil {
			texts[row[source]] = append(texts[row[source]], row[text])
		}
	}
	return harmless, toxic
}

// TestCorpus measures the figures for real comments in docs/internals/methods.md. For each source, different newcomers
// post 2,000 harmless texts at once. Then each of 100 long toxic texts is posted as a raid, amid ten times as many
// others.
func TestCorpus(t *testing.T) {
	if *corpus == "" {
		t.Skip("needs -corpus")
	}
	harmless, toxic := readCorpus(t)
	for _, name := range slices.Sorted(maps.Keys(harmless)) {
		s, others := newStream(), harmless[name][:min(len(harmless[name]), 2000)]
		for _, text := range others {
			s.post(0, text)
		}
		held := len(s.joined)
		texts := slices.DeleteFunc(toxic[name], func(text string) bool { return length(text) < domain.RaidMinLength })
		texts = texts[:min(len(texts), 100)]
		r, missed := &raider{Rand: rand.New(rand.NewPCG(1, 1))}, 0
		for _, r.text = range texts {
			if publicAmid(r, others) > maxPublic {
				missed++
			}
		}
		t.Logf("%s: %d of %d harmless texts held, %d of %d raids missed", name, held, len(others), missed, len(texts))
	}
}

// publicAmid posts a raid with one word changed in each copy, and returns how many copies stay public.
func publicAmid(r *raider, others []string) (public int) {
	s := newStream()
	var copies []domain.ID
	for i := range raidCopies * 11 {
		if i%11 > 0 {
			s.post(0, others[i%len(others)])
			continue
		}
		s.post(0, r.edited())
		copies = append(copies, domain.NewID(0, s.at, s.n))
	}
	for _, id := range copies {
		if _, held := s.joined[id]; !held {
			public++
		}
	}
	return public
}
