// Command score runs the local model on labeled text, for the trainer's scripts:
//
//	score [-exact] MODEL < texts.json > results.json
//	score -examples MODEL < texts.json > examples.bin
//	score -pin BASE MODEL
//
// The input is a JSON array of texts. Their language is detected. With -pin, the command instead converts
// the base model in the folder BASE with the current adapter, and records the digest of the result. Run it in the
// repository's root.
package main

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json/v2"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"golang.org/x/sync/errgroup"

	"ticketing/internal/models/localmodel"
)

func main() {
	base := flag.String("pin", "", "the folder with the base model's model.safetensors and tokenizer.json")
	exact := flag.Bool("exact", false, "run all layers")
	examples := flag.Bool("examples", false, "write the training data for the exits")
	flag.Parse()
	var err error
	switch {
	case *base != "":
		err = pin(*base, flag.Arg(0))
	case *examples:
		err = writeExamples(flag.Arg(0))
	default:
		err = score(flag.Arg(0), localmodel.Request{Exact: *exact})
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "score:", err)
		os.Exit(1)
	}
}

func pin(base, dir string) error {
	path := filepath.Join(dir, "weights.bin")
	vocabulary, err := os.ReadFile(filepath.Join(base, "tokenizer.json"))
	if err != nil {
		return err
	}

	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, "tokenizer.json"), vocabulary, 0o644); err != nil {
		return err
	}
	if err := localmodel.Convert(filepath.Join(base, "model.safetensors"), path); err != nil {
		return err
	}

	weights, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return os.WriteFile("internal/models/localmodel/weights.sha256", fmt.Appendf(nil, "%x\n", sha256.Sum256(weights)),
		0o644)
}

// A result is the model's output for a text.
type result struct {
	Logits   localmodel.Outputs `json:"logits"`
	Language string             `json:"language"`
}

func score(dir string, q localmodel.Request) error {
	results, err := runModel(dir, func(m *localmodel.Model, _ int, text string) (result, error) {
		q := q
		q.Text = text
		r, err := m.Score(context.Background(), q)
		return result{r.Logits, r.Language}, err
	})
	if err != nil {
		return err
	}
	return json.MarshalWrite(os.Stdout, results)
}

func writeExamples(dir string) error {
	examples, err := runModel(dir, func(m *localmodel.Model, i int, text string) (localmodel.Example, error) {
		return m.Example(text, i)
	})
	for i := 0; i < len(examples) && err == nil; i++ {
		err = binary.Write(os.Stdout, binary.LittleEndian, &examples[i])
	}
	return err
}

// runModel applies a function to each text of the input, on all CPUs.
func runModel[T any](dir string, apply func(m *localmodel.Model, i int, text string) (T, error)) ([]T, error) {
	var texts []string
	if err := json.UnmarshalRead(os.Stdin, &texts); err != nil {
		return nil, err
	}
	model, err := localmodel.Open(dir)
	if err != nil {
		return nil, err
	}
	defer model.Close()
	results := make([]T, len(texts))
	var workers errgroup.Group
	workers.SetLimit(runtime.GOMAXPROCS(0))
	for i, text := range texts {
		if i%2000 == 0 {
			fmt.Fprintf(os.Stderr, "scored %d of %d texts\n", i, len(texts))
		}
		workers.Go(func() (err error) {
			results[i], err = apply(model, i, text)
			return err
		})
	}
	return results, workers.Wait()
}
