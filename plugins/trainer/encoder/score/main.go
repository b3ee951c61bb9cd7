// Command score runs the local model on labeled text, for calibrate.py:
//
//	score MODEL < texts.json > results.json
//	score -pin BASE MODEL
//
// The input is a JSON array of texts. Their language is detected. With -pin, the command instead converts
// the base model in the folder BASE with the current adapter, and records the digest of the result. Run it in the
// repository's root.
package main

import (
	"context"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"github.com/go-json-experiment/json"
	"golang.org/x/sync/errgroup"

	"ticketing/internal/localmodel"
)

func main() {
	base := flag.String("pin", "", "the folder with the base model's model.safetensors and tokenizer.json")
	flag.Parse()
	var err error
	if *base != "" {
		err = pin(*base, flag.Arg(0))
	} else {
		err = score(context.Background(), flag.Arg(0))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "score:", err)
		os.Exit(1)
	}
}

func pin(base, dir string) error {
	path := filepath.Join(dir, "weights.bin")
	vocabulary, err := os.ReadFile(filepath.Join(base, "tokenizer.json"))
	err = errors.Join(err, os.MkdirAll(dir, 0o755), os.WriteFile(filepath.Join(dir, "tokenizer.json"), vocabulary, 0o644),
		localmodel.Convert(filepath.Join(base, "model.safetensors"), path))
	if err != nil {
		return err
	}
	weights, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return os.WriteFile("internal/localmodel/weights.sha256", fmt.Appendf(nil, "%x\n", sha256.Sum256(weights)), 0o644)
}

// A result is the model's output for a text.
type result struct {
	Logits   localmodel.Outputs `json:"logits"`
	Language string             `json:"language"`
}

func score(ctx context.Context, dir string) error {
	var texts []string
	if err := json.UnmarshalRead(os.Stdin, &texts); err != nil {
		return err
	}
	results := make([]result, len(texts))
	if err := runModel(ctx, dir, texts, results); err != nil {
		return err
	}
	return json.MarshalWrite(os.Stdout, results)
}

func runModel(ctx context.Context, dir string, texts []string, results []result) error {
	model, err := localmodel.Open(dir)
	if err != nil {
		return err
	}
	defer model.Close()
	var workers errgroup.Group
	workers.SetLimit(runtime.GOMAXPROCS(0))
	for i, text := range texts {
		if i%2000 == 0 {
			fmt.Fprintf(os.Stderr, "scored %d of %d texts\n", i, len(texts))
		}
		workers.Go(func() error {
			r, err := model.Score(ctx, text, "")
			results[i].Logits, results[i].Language = r.Logits, r.Language
			return err
		})
	}
	return workers.Wait()
}
