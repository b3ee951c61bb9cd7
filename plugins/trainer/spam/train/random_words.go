package main

import (
	"archive/zip"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"ticketing/plugins/trainer/wordfreq"
)

// The languages of the model-written spam, apart from English, and others that share their scripts.
const (
	spamLanguages  = "ar de es fr hi id it ja ko nl pl pt ru tr uk vi zh"
	otherLanguages = "bg ca cs da fa fi fil hu ms nb ro sh sk sv ur"
)

// addRandomWords adds legitimate texts of words that are drawn by their frequency. Half of the corpus in most languages
// is spam, so without these texts the model would take a language's common words for signs of spam.
func (c *corpus) addRandomWords(wheel string) error {
	archive, err := zip.OpenReader(wheel)
	if err != nil {
		return fmt.Errorf("%s: %w", wheel, err)
	}
	defer archive.Close()
	random := rand.New(rand.NewPCG(1, 2))
	for language := range strings.FieldsSeq(spamLanguages + " " + otherLanguages) {
		frequencies, err := wordfreq.Read(archive, language)
		if err != nil {
			return fmt.Errorf("%s: %w", wheel, err)
		}
		words := slices.Sorted(maps.Keys(frequencies))
		total := 0.0
		cumulative := make([]float64, len(words))
		for i, word := range words {
			total += frequencies[word]
			cumulative[i] = total
		}
		texts := 500
		separator := " "
		if slices.Contains(strings.Fields(spamLanguages), language) {
			texts = 3000
		}
		if language == "ja" || language == "zh" {
			separator = ""
		}
		for range texts {
			text := make([]string, 4+random.IntN(30))
			for i := range text {
				at, _ := slices.BinarySearch(cumulative, random.Float64()*total)
				text[i] = words[at]
			}
			c.ordinary = append(c.ordinary, comment{source: "wordfreq", text: strings.Join(text, separator)})
		}
	}
	return nil
}
