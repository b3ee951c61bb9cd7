package main

import (
	"archive/zip"
	"bufio"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math"
	"slices"
	"strings"

	"ticketing/plugins/trainer"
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
func enterVocabulary(ctx context.Context, t *trainer.Trainer, wheel string, train []example) error {
	archive, err := zip.OpenReader(wheel)
	if err != nil {
		return fmt.Errorf("%s: %w", wheel, err)
	}
	defer archive.Close()
	all := map[uint32]frequencies{}
	for group, codes := range languageGroups {
		for code := range strings.FieldsSeq(codes) {
			listed, err := readWordList(archive, "wordfreq/data/small_"+code+".msgpack.gz")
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
func merge(ctx context.Context, t *trainer.Trainer, all map[uint32]frequencies, group int,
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
	counts, total := map[string]float64{}, 0.0
	for _, e := range train {
		if e.language() != language {
			continue
		}
		for word := range strings.FieldsSeq(strings.ToLower(e.text)) {
			if total++; word[0] != '@' { // a mention belongs to no language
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

// readWordList reads a list in wordfreq's format: a MessagePack array with a header, and then one array of words for
// each centibel of frequency, from 0 dB downward.
func readWordList(archive fs.FS, name string) (map[string]float64, error) {
	f, err := archive.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		return nil, err
	}
	const header = "\x82\xa6format\xa2cB\xa7version\x01"
	r, list := msgpackReader{in: bufio.NewReader(z)}, map[string]float64{}
	buckets := r.length() - 1
	if string(r.bytes(len(header))) != header {
		return nil, fmt.Errorf("%s has an unknown format", name)
	}
	for centibels := range buckets {
		for range r.length() {
			list[string(r.bytes(r.length()))] = math.Pow(10, -float64(centibels)/100)
		}
	}
	return list, r.err
}

// A msgpackReader reads short MessagePack arrays and strings, and remembers the first error.
type msgpackReader struct {
	in  io.Reader
	err error
}

func (r *msgpackReader) bytes(n int) []byte {
	b := make([]byte, n)
	if r.err == nil {
		_, r.err = io.ReadFull(r.in, b)
	}
	return b
}

// length reads the header of an array or a string.
func (r *msgpackReader) length() int {
	switch kind := r.bytes(1)[0]; {
	case kind&0xf0 == 0x90:
		return int(kind & 0x0f)
	case kind&0xe0 == 0xa0:
		return int(kind & 0x1f)
	case kind == 0xd9:
		return int(r.bytes(1)[0])
	case kind == 0xdc:
		return int(binary.BigEndian.Uint16(r.bytes(2)))
	default:
		r.err = cmp.Or(r.err, fmt.Errorf("unexpected MessagePack type %#x", kind))
		return 0
	}
}
