// Command toxicity trains the model of the built-in toxicity rule:
//
//	toxicity [-cross] DATA RULE
//
// DATA contains train.csv.gz and perspective-scores.csv, and RULE is the rule's directory. The command writes the model
// to that directory, embeds it in the module and writes the model card. The output is deterministic.
//
// With -cross, it first recomputes the false positive rates for mentions of groups of people by cross-validation, which
// trains three more models.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"ticketing/plugins/trainer"
)

const (
	teachers      = 3  // from which the model learns, too
	teacherRounds = 5  // of learning from all texts, for each of them
	rounds        = 12 // for the model
)

func main() {
	validate := flag.Bool("cross", false, "first recompute the false positive rates for identity terms, by cross-validation")
	flag.Parse()
	if flag.NArg() != 2 {
		fmt.Fprintln(os.Stderr, "usage: toxicity [-cross] DATA RULE")
		os.Exit(2)
	}
	if err := run(context.Background(), flag.Arg(0), flag.Arg(1), *validate); err != nil {
		fmt.Fprintln(os.Stderr, "toxicity:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, data, rule string, validate bool) error {
	examples, err := read(filepath.Join(data, "train.csv.gz"))
	if err != nil {
		return err
	}
	compared, err := read(filepath.Join(data, "perspective-scores.csv"))
	if err != nil {
		return err
	}
	if validate {
		if err := crossValidate(ctx, rule, examples, compared); err != nil {
			return err
		}
	}
	people, err := readPeople(rule)
	if err != nil {
		return err
	}
	return renew(ctx, rule, examples, compared, people)
}

// renew learns the model, puts it into the rule's directory, and writes its card.
func renew(ctx context.Context, rule string, examples, compared []example, people []group) error {
	file := filepath.Join(rule, "toxicity.wasm")
	module, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	learnt, tried := split(examples, example.tried)
	model, module, err := learn(ctx, module, learnt, compared)
	if err != nil {
		return err
	}
	if model, module, err = correct(ctx, model, module, learnt, compared); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(rule, "model.bin"), model, 0o644); err != nil {
		return err
	}
	if err := os.WriteFile(file, module, 0o644); err != nil {
		return err
	}
	c := card{Learnt: len(learnt), Groups: people}
	if err := c.measure(ctx, module, tried, compared); err != nil {
		return err
	}
	for _, l := range c.Labels {
		fmt.Printf("%-16s AUC %.4f\n", l.Name, l.AUC)
	}
	return c.write(filepath.Join(rule, "MODEL.md"))
}

// learn returns a model, and the module with it.
func learn(ctx context.Context, module []byte, learnt, compared []example) ([]byte, []byte, error) {
	t, err := trainer.New(ctx)
	if err != nil {
		return nil, nil, err
	}
	defer t.Close()
	ids := make([]int, len(learnt))
	for i, e := range learnt {
		if ids[i], err = t.Add(ctx, e.text, e.labels); err != nil {
			return nil, nil, err
		}
	}
	if err := t.Name(ctx, named()...); err != nil {
		return nil, nil, err
	}
	done := 0
	tell := func(int) { done++; fmt.Printf("round %d of %d\n", done, teachers*teacherRounds+rounds) }
	if err := t.Distil(ctx, ids, teachers, teacherRounds, tell); err != nil {
		return nil, nil, err
	}
	if err := t.Learn(ctx, ids, rounds, tell); err != nil {
		return nil, nil, err
	}
	return finish(ctx, t, module, len(ids), compared)
}

// finish gives scores their meaning, after a trainer has learnt from n texts, and returns model and module.
func finish(ctx context.Context, t *trainer.Trainer, module []byte, n int, compared []example) ([]byte, []byte, error) {
	for _, e := range compared {
		if _, err := t.Add(ctx, e.text, e.labels); err != nil {
			return nil, nil, err
		}
	}
	if err := t.Compare(ctx, n+1); err != nil {
		return nil, nil, err
	}
	model, err := t.Model(ctx)
	if err != nil {
		return nil, nil, err
	}
	module, err = t.Put(module, model)
	return model, module, err
}
