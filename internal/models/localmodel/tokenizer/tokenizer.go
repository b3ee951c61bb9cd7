// Package tokenizer implements the SentencePiece Unigram tokenizer of XLM-RoBERTa. It returns the same IDs as Hugging
// Face's tokenizers library, except that text such as "<mask>" gets no special treatment.
package tokenizer

import (
	"encoding/json/v2"
	"errors"
	"slices"
	"strings"
	"unicode/utf8"
)

// IDs of the special tokens.
const (
	Begin   = 0
	End     = 2
	unknown = 3
)

const (
	wordStart      = "▁"
	unknownPenalty = 10 // below the lowest score of a piece
)

// A Tokenizer is safe for concurrent use.
type Tokenizer struct {
	normalizer   normalizer
	vocabulary   vocabulary
	unknownScore float64
}

// Parse reads a tokenizer.json. It is not hardened against crafted files, so check the file's digest first.
func Parse(data []byte) (*Tokenizer, error) {
	var file struct {
		Normalizer struct {
			Map []byte `json:"precompiled_charsmap"`
		} `json:"normalizer"`
		Model struct {
			Vocabulary vocabulary `json:"vocab"`
		} `json:"model"`
	}
	if err := json.Unmarshal(data, &file); err != nil {
		return nil, err
	}
	v := &file.Model.Vocabulary
	if len(v.scores) == 0 {
		return nil, errors.New("the tokenizer has no Unigram vocabulary")
	}
	return &Tokenizer{newNormalizer(file.Normalizer.Map), *v, slices.Min(v.scores) - unknownPenalty}, nil
}

// Encode returns the IDs of a text, without [Begin] and [End]. The time is linear in the length of the text.
func (t *Tokenizer) Encode(text string) (ids []int32) {
	text = strings.ReplaceAll(t.normalizer.apply(strings.ToValidUTF8(text, "\ufffd")), wordStart, " ")
	var lattice []step
	for word := range strings.FieldsSeq(text) {
		word = wordStart + word
		lattice = slices.Grow(lattice[:0], len(word)+1)[:len(word)+1]
		t.search(word, lattice)
		first := len(ids)
		for end := len(word); end > 0; end -= lattice[end].length {
			if id := lattice[end].id; id != unknown || len(ids) == first || ids[len(ids)-1] != unknown {
				ids = append(ids, id)
			}
		}
		slices.Reverse(ids[first:])
	}
	return ids
}

// A step is the last piece of the best segmentation that ends at a byte offset.
type step struct {
	score  float64 // of the whole segmentation
	length int     // of the piece, in bytes; 0 if no segmentation ends here
	id     int32
}

// search fills the lattice by the Viterbi algorithm.
func (t *Tokenizer) search(word string, lattice []step) {
	clear(lattice)
	for start := range word {
		for end, n := start, 0; end < len(word) && n < t.vocabulary.longest; n++ {
			_, size := utf8.DecodeRuneInString(word[end:])
			end += size
			next := step{t.unknownScore, end - start, unknown}
			if id, ok := t.vocabulary.find(word[start:end]); ok {
				next.score = t.vocabulary.scores[id]
				next.id = id
			} else if n > 0 {
				continue
			}
			next.score += lattice[start].score
			if lattice[end].length == 0 || next.score > lattice[end].score {
				lattice[end] = next
			}
		}
	}
}
