package localmodel

import (
	"context"
	"math"
	"regexp"
)

const (
	// shortTokens is the length up to which a text is only read as a whole, so that a quotation keeps its context.
	shortTokens = 48
	// A sentence of more than maxSentenceTokens may lack punctuation, and is read in pieces that overlap by half.
	maxSentenceTokens, pieceTokens = 32, 14
	// minSentenceTokens leaves out fragments, which have erratic scores.
	minSentenceTokens = 4
	// sentenceBudget is the most tokens that are read a second time.
	sentenceBudget = 768
)

// sentenceOffsets are added to a sentence's logits. Sentences do not count for other labels. Harmless sentences score
// far below the threshold for threat, but often above the one for identity_attack.
var sentenceOffsets = map[string]float64{"threat": 1, "identity_attack": -2.5}

// foreignPenalty is also subtracted outside English, where harmless sentences score higher.
const foreignPenalty = 1.5

var sentence = regexp.MustCompile(`.+?(?:[.!?…؟।]+(?:\s|$)|[。！？]+|\n|$)`)

// sentences returns the tokens of a text's sentences, as far as the budget lasts.
func sentences(text string, encode func(string) []int32) (pieces [][]int32) {
	budget := sentenceBudget
	for _, s := range sentence.FindAllString(text, -1) {
		ids := encode(s)
		size := len(ids)
		if size > maxSentenceTokens {
			size = pieceTokens
		}
		for start, end := 0, 0; size >= minSentenceTokens && end < len(ids); start += size / 2 {
			budget -= size
			if budget < 0 {
				return pieces
			}
			end = min(start+size, len(ids))
			pieces = append(pieces, ids[end-size:end])
		}
	}
	return pieces
}

// raiseBySentences raises a text's logits to those of its worst sentence. The encoder averages over a window, so a few
// harmless sentences would hide a threat.
func (m *Model) raiseBySentences(ctx context.Context, text string, windows *gate, r *Result) error {
	var shifts Outputs
	for i, label := range Labels {
		offset, counts := sentenceOffsets[label]
		shifts[i] = offset
		if !counts {
			shifts[i] = math.Inf(-1)
		} else if r.Language != "en" {
			shifts[i] -= foreignPenalty
		}
	}
	var g *gate
	if windows != nil {
		g = &gate{foreign: windows.foreign, sentence: 1}
		for i, limit := range windows.limits {
			g.limits[i] = limit - shifts[i]
		}
	}
	for _, ids := range sentences(text, m.tokenizer.Encode) {
		if err := ctx.Err(); err != nil {
			return err
		}
		logits, _, err := m.forward(ids, g)
		if err != nil {
			return err
		}
		for i, logit := range logits {
			r.Logits[i] = max(r.Logits[i], logit+shifts[i])
		}
	}
	return nil
}
