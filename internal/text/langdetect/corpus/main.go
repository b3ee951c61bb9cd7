// Command corpus builds the English vocabulary of package langdetect, and measures the package's error rates. DIR holds
// the training data of the rule toxicity: train.csv.gz and extra-train.csv.gz.
//
//	go run ./internal/text/langdetect/corpus vocabulary DIR > english.txt
//	go run ./internal/text/langdetect/corpus measure DIR
package main

import (
	"compress/gzip"
	"encoding/csv"
	"fmt"
	"log"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/internal/text/langdetect"
)

const (
	minTexts    = 10    // English texts in which a word must occur
	maxForeign  = 3     // how many times more frequent it may be in another language
	basicShare  = 0.002 // of English texts: a word this frequent stays in any case, as "die" does
	heldOutFold = "9"   // measured, and not used for the vocabulary
)

// foreignSources are the languages of the sources in extra-train.csv.gz that are not English.
var foreignSources = map[string]string{"germeval": "de", "told-br": "pt", "mlma-fr": "fr"}

func main() {
	if len(os.Args) != 3 || (os.Args[1] != "vocabulary" && os.Args[1] != "measure") {
		log.Fatal("usage: corpus vocabulary|measure DIR")
	}
	training, heldOut := load(os.Args[2])
	if os.Args[1] == "vocabulary" {
		fmt.Println(strings.Join(vocabulary(training), "\n"))
		return
	}
	for _, lang := range slices.Sorted(maps.Keys(heldOut)) {
		measure(lang, heldOut[lang], math.MaxInt)
		measure(lang, heldOut[lang], 5)
	}
}

// load returns texts by language. Of the other languages, every second text is held out.
func load(dir string) (training, heldOut map[string][]string) {
	training = map[string][]string{}
	heldOut = map[string][]string{}
	add := func(to map[string][]string, lang string, row []string) { to[lang] = append(to[lang], row[len(row)-1]) }
	for _, row := range rows(filepath.Join(dir, "train.csv.gz")) {
		switch fold, source := row[0], row[1]; {
		case source == "foreign":
		case fold == heldOutFold:
			add(heldOut, "en", row)
		default:
			add(training, "en", row)
		}
	}
	for i, row := range rows(filepath.Join(dir, "extra-train.csv.gz")) {
		switch lang := foreignSources[row[0]]; {
		case lang == "":
		case i%2 == 0:
			add(heldOut, lang, row)
		default:
			add(training, lang, row)
		}
	}
	return training, heldOut
}

// rows returns the rows of a compressed CSV file without its header.
func rows(path string) [][]string {
	f, err := os.Open(path)
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close()
	var all [][]string
	z, err := gzip.NewReader(f)
	if err == nil {
		all, err = csv.NewReader(z).ReadAll()
	}
	if err != nil || len(all) == 0 {
		log.Panicf("%s has no rows: %v", path, err)
	}
	return all[1:]
}

// vocabulary returns the frequent English words, except those that are typical of another language, such as "que".
func vocabulary(texts map[string][]string) (words []string) {
	counts := map[string]map[string]int{}
	for lang := range texts {
		counts[lang] = map[string]int{}
		for _, text := range texts[lang] {
			all := langdetect.Words(nil, text, math.MaxInt)
			slices.Sort(all)
			for _, word := range slices.Compact(all) {
				counts[lang][word]++
			}
		}
	}
	share := func(lang, word string) float64 { return float64(counts[lang][word]) / float64(len(texts[lang])) }
	for word, n := range counts["en"] {
		foreign := false
		for lang := range texts {
			foreign = foreign || (counts[lang][word] >= minTexts && share(lang, word) > maxForeign*share("en", word))
		}
		ascii := strings.Trim(word, "abcdefghijklmnopqrstuvwxyz") == ""
		if ascii && n >= minTexts && (!foreign || share("en", word) >= basicShare) {
			words = append(words, word)
		}
	}
	slices.Sort(words)
	return words
}

// measure prints how many texts, cut to their first words, are taken for a language other than English.
func measure(lang string, texts []string, words int) {
	label := "whole"
	other := 0
	right := 0
	for _, text := range texts {
		if words < math.MaxInt {
			label, text = fmt.Sprint(words, " words"), strings.Join(langdetect.Words(nil, text, words), " ")
		}
		got := langdetect.Detect(text)
		if got != "" && got != "en" {
			other++
		}
		if got == lang {
			right++
		}
	}
	percent := 100 / float64(len(texts))
	fmt.Printf("%s, %s: %d texts, %.2f %% not English, %.1f %% named correctly\n", lang, label, len(texts),
		float64(other)*percent, float64(right)*percent)
}
