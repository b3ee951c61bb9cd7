package main

import (
	"archive/zip"
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"ticketing/plugins/trainer/toxicity"
	"ticketing/plugins/trainer/wordfreq"
)

// languageGroups are wordfreq's codes for the groups in the rule's language.h.
var languageGroups = [...]string{
	"en", "de", "pt", "es ca", "fr", "it ro", "nl", "sv da nb", "pl cs sk sl sh", "tr", "id ms", "fi hu vi",
}

// frequencies has a word's highest frequency in each group of languages.
type frequencies [len(languageGroups)]float64

// levels packs the frequencies as language.h describes.
func (f frequencies) levels() (packed uint64) {
	for group, frequency := range f {
		packed |= uint64(min(15, math.Round(3*math.Log10(max(1, frequency*1e6))))) << (4 * group)
	}
	return packed
}

// priority favors the supported languages, whose words must not be mistaken for foreign ones.
func (f frequencies) priority() float64 { return max(slices.Max(f[:]), 4*f[0], 2*f[1], 2*f[2]) }

// enterVocabulary fills the vocabulary for language detection from the wheel of the Python package wordfreq, and from
// the training data, which has more slang and abuse.
func enterVocabulary(ctx context.Context, t *toxicity.Trainer, wheel string, train []example) error {
	archive, err := zip.OpenReader(wheel)
	if err != nil {
		return fmt.Errorf("%s: %w", wheel, err)
	}
	defer archive.Close()
	all := map[uint32]frequencies{}
	for group, codes := range languageGroups {
		for code := range strings.FieldsSeq(codes) {
			listed, err := wordfreq.Read(archive, code)
			if err != nil {
				return fmt.Errorf("%s, language %s: %w", wheel, code, err)
			}
			for _, list := range []map[string]float64{listed, countWords(train, code)} {
				if err := merge(ctx, t, all, group, list); err != nil {
					return err
				}
			}
		}
	}
	delete(all, 0) // not words
	hashes := slices.SortedFunc(maps.Keys(all), func(a, b uint32) int {
		return cmp.Or(cmp.Compare(all[b].priority(), all[a].priority()), cmp.Compare(a, b))
	})
	for _, hash := range hashes {
		if err := t.Enter(ctx, hash, all[hash].levels()); err != nil {
			return err
		}
	}
	return nil
}

// merge raises the frequencies of a group to those of a word list.
func merge(ctx context.Context, t *toxicity.Trainer, all map[uint32]frequencies, group int,
	list map[string]float64) error {
	for word, frequency := range list {
		hash, err := t.Hash(ctx, word)
		if err != nil {
			return err
		}
		f := all[hash]
		f[group] = max(f[group], frequency)
		all[hash] = f
	}
	return nil
}

// countWords returns the frequencies of the words that occur at least five times in a language's examples.
func countWords(train []example, language string) map[string]float64 {
	counts := map[string]float64{}
	total := 0.0
	for _, e := range train {
		if e.language() != language {
			continue
		}
		for word := range strings.FieldsSeq(strings.ToLower(e.text)) {
			total++
			if word[0] != '@' { // a mention belongs to no language
				counts[strings.Trim(word, `.,!?:;"()`)]++
			}
		}
	}
	maps.DeleteFunc(counts, func(_ string, n float64) bool { return n < 5 })
	for word := range counts {
		counts[word] /= total
	}
	return counts
}
