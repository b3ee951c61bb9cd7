// Package localmodel runs the multilingual model that scores abuse and spam inside the server. MODEL.md is its model
// card.
//
// The binary has a low-rank adapter, the exits and the calibration. [Install] downloads the base model, merges the
// adapter into it and writes a folder that [Open] reads: the base model's tokenizer.json, and weights.bin. That file
// has the token table (a float32 scale and int8 values per token), the encoder's tensors and the output layer, all
// little-endian.
package localmodel

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"math"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"

	"golang.org/x/exp/mmap"

	"ticketing/domain"
	"ticketing/internal/models/localmodel/encoder"
	"ticketing/internal/models/localmodel/tokenizer"
	"ticketing/internal/text/letters"
)

// Name identifies the weights in a model's answers.
const Name = domain.LocalModelName

// Labels names the outputs: Perspective's six attributes, and spam.
var Labels = [...]string{"toxicity", "severe_toxicity", "insult", "profanity", "threat", "identity_attack", "spam"}

// Outputs has a number for each of the [Labels].
type Outputs [len(Labels)]float64

const (
	vocabularySize = 250_002
	rowBytes       = 4 + encoder.Width

	windowTokens = encoder.MaxTokens - 2 // without the first and the last, which are special
	overlap      = 8
	maxWindows   = 16
)

// A Model is safe for concurrent use, except for Close.
type Model struct {
	tokenizer   *tokenizer.Tokenizer
	table       *mmap.ReaderAt // weights.bin
	network     *network
	calibration *calibration
	exits       [len(exitDepths)]exit
}

// A network is all weights except the token table.
type network struct {
	*encoder.Encoder
	head [len(Labels) * encoder.Width]float32
	bias [len(Labels)]float32
}

func (n *network) tensors() []any { return append(n.Tensors(), n.head[:], n.bias[:]) }

// Close unmaps the token table.
func (m *Model) Close() error { return m.table.Close() }

// A Result is the model's assessment of a text.
type Result struct {
	Logits    Outputs // before calibration
	Scores    Outputs // from 0 to 1
	Language  string  // as detected
	Partial   bool    // the text is so long that parts of it were skipped
	Embedding []byte  // if it was requested; see [Model.Embed]
}

// A Request is a text to assess.
type Request struct {
	Text   string
	Locale string // helps to identify the language of a short text; may be empty
	// Threshold is the caller's, if it is below the default. Scores far below it are estimates; see exits.go.
	Threshold float64
	Exact     bool // runs all layers for every score
	Embed     bool // asks for [Result.Embedding]
}

// Score assesses a text.
//
// A long text gets the logits of its worst window, minus a penalty for the number of windows, because each of them is
// another chance of a false positive. At most 16 windows are read, spread evenly from the first token to the last.
// Threats and attacks on groups are also looked for in single sentences.
func (m *Model) Score(ctx context.Context, q Request) (r Result, err error) {
	q.Text = letters.Fold(q.Text)
	prepared := prepare(q.Text)
	ids := m.tokenizer.Encode(prepared)
	windows, size, partial := windowsOf(len(ids))
	r.Partial, r.Language = partial, languageOf(q.Text, q.Locale)
	var g *gate
	if !q.Exact {
		g = new(m.gateFor(r.Language, min(cmp.Or(q.Threshold, Threshold), Threshold)))
	}
	for w := range windows {
		if err := ctx.Err(); err != nil {
			return r, err
		}
		windowGate := g
		embeds := w == 0 && q.Embed
		if embeds {
			windowGate = nil
		}
		logits, mean, err := m.forward(ids[w*(len(ids)-size)/max(windows-1, 1):][:size], windowGate)
		if err != nil {
			return r, err
		} else if embeds {
			r.Embedding = quantizeEmbedding(&mean)
		}
		for i, logit := range logits {
			logit -= math.Log(float64(windows)) / 2
			if w == 0 || logit > r.Logits[i] {
				r.Logits[i] = logit
			}
		}
	}
	if len(ids) > shortTokens {
		if err := m.raiseBySentences(ctx, prepared, g, &r); err != nil {
			return r, err
		}
	}
	r.Scores = m.calibration.apply(r.Logits, r.Language)
	return r, nil
}

// windowsOf returns the number and the size of the windows in which a text is read, and whether they leave gaps.
func windowsOf(tokens int) (n, size int, partial bool) {
	n = max(1, (tokens-overlap+windowTokens-overlap-1)/(windowTokens-overlap))
	n, partial = min(n, maxWindows), n > maxWindows
	return n, min(windowTokens, (tokens+(n-1)*(overlap+1))/n), partial
}

// Embed returns the last layer's mean over a text's first window, as 384 signed bytes. Learned models depend on it.
func (m *Model) Embed(text string) ([]byte, error) {
	ids := m.tokenizer.Encode(prepare(letters.Fold(text)))
	_, size, _ := windowsOf(len(ids))
	_, mean, err := m.forward(ids[:size], nil)
	return quantizeEmbedding(&mean), err
}

func quantizeEmbedding(mean *[encoder.Width]float32) []byte {
	const length = 500 // of the result; few components of such a vector exceed a byte
	squares := 1e-9
	out := make([]byte, len(mean))
	for _, v := range mean {
		squares += float64(v * v)
	}
	for i, v := range mean {
		out[i] = byte(int8(min(max(math.Round(float64(v)*length/math.Sqrt(squares)), -127), 127)))
	}
	return out
}

var (
	link    = regexp.MustCompile(`(https?://|www\.)[^\s\p{Z}]+`)
	mention = regexp.MustCompile(`\B@\w+`)
)

// prepare hides case, link targets and account names, as the trainer does.
func prepare(text string) string {
	return mention.ReplaceAllString(link.ReplaceAllString(strings.ToLower(text), " http "), "@user")
}

func (m *Model) head(mean *[encoder.Width]float32) (logits Outputs) {
	for i := range logits {
		sum := m.network.bias[i]
		for j, v := range mean {
			sum += v * m.network.head[i*encoder.Width+j]
		}
		logits[i] = float64(sum)
	}
	return logits
}

// embed reads the rows of the tokens, and of the special ones around them. If someone truncates the mapped file, that
// is an error instead of a crash.
func (m *Model) embed(ids []int32) (x []float32, err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if recover() != nil {
			err = fmt.Errorf("%s was changed while it was in use: %w", weightsFile, io.ErrUnexpectedEOF)
		}
	}()
	ids = slices.Concat([]int32{tokenizer.Begin}, ids, []int32{tokenizer.End})
	x = make([]float32, 0, len(ids)*encoder.Width)
	var row [rowBytes]byte
	for _, id := range ids {
		if _, err := m.table.ReadAt(row[:], int64(id)*rowBytes); err != nil {
			return nil, err
		}
		scale := math.Float32frombits(binary.LittleEndian.Uint32(row[:]))
		for _, v := range row[4:] {
			x = append(x, scale*float32(int8(v)))
		}
	}
	return x, nil
}
