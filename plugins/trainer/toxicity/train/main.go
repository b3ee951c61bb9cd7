// Command train trains the model of the built-in toxicity rule:
//
//	go run ./plugins/trainer/toxicity/train [-card] DATA WORDFREQ PREVIOUS RULE
//
// DATA contains train.csv.gz, extra-train.csv.gz and perspective-scores.csv. WORDFREQ is the wheel of the Python
// package wordfreq, PREVIOUS is the module of the last release, and RULE is the rule's directory. The command writes
// the model to that directory, embeds it in the module and writes the model card. The output is deterministic.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

func main() {
	cardOnly := flag.Bool("card", false, "keep the model, and only write its card")
	flag.Parse()
	if flag.NArg() != 4 {
		fmt.Fprintln(os.Stderr, "usage: train [-card] DATA WORDFREQ PREVIOUS RULE")
		os.Exit(2)
	}
	j := job{data: flag.Arg(0), wheel: flag.Arg(1), previous: flag.Arg(2), rule: flag.Arg(3), cardOnly: *cardOnly}
	if err := j.run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "train:", err)
		os.Exit(1)
	}
}

// A job is the command line.
type job struct {
	data, wheel, previous, rule string
	cardOnly                    bool
}

func (j job) run(ctx context.Context) error {
	file := filepath.Join(j.rule, "toxicity.wasm")
	module, err1 := os.ReadFile(file)
	previous, err2 := os.ReadFile(j.previous)
	config, err3 := os.ReadFile(filepath.Join(j.rule, "config.json"))
	d, err := load(j.data)
	if err := errors.Join(err, err1, err2, err3); err != nil {
		return err
	}
	if !j.cardOnly {
		var model []byte
		if model, module, err = train(ctx, d, j.wheel, module); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(j.rule, "model.bin"), model, 0o644); err != nil {
			return err
		}
		if err := os.WriteFile(file, module, 0o644); err != nil {
			return err
		}
	}
	c, err := newCard(ctx, d, rule{module, config}, previous)
	if err != nil {
		return err
	}
	return c.write(filepath.Join(j.rule, "MODEL.md"))
}
