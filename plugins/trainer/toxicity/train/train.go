package main

import (
	"context"
	"fmt"
	"slices"

	"ticketing/plugins/trainer/toxicity"
)

const (
	teachers      = 4 // whose averaged predictions the model learns, in addition to the labels
	teacherEpochs = 3
	epochs        = 8
)

// repeats says how often an epoch uses the examples of a small source.
var repeats = map[string]int{"germeval": 2, "told-br": 2, "toxigen": 2, "wikipedia": 2}

// foreignFalsePositives is the share of harmless German and Portuguese text that reaches the default threshold.
const foreignFalsePositives = 0.02

// train returns the model, and the module with that model.
func train(ctx context.Context, d dataset, wheel string, module []byte) ([]byte, []byte, error) {
	t, err := toxicity.New(ctx)
	if err != nil {
		return nil, nil, err
	}
	defer t.Close()
	if err := enterVocabulary(ctx, t, wheel, d.train); err != nil {
		return nil, nil, err
	}
	if err := fit(ctx, t, d.train); err != nil {
		return nil, nil, err
	}
	if err := calibrate(ctx, t, d); err != nil {
		return nil, nil, err
	}
	model, err := t.Model(ctx)
	if err != nil {
		return nil, nil, err
	}
	module, err = t.Put(module, model)
	return model, module, err
}

// fit trains the teachers and then the model, on the examples and the synthetic sentences.
func fit(ctx context.Context, t *toxicity.Trainer, examples []example) error {
	words := commonWords(examples)
	for _, language := range toxicity.Languages {
		synthetic, g, err := synthesize(language, words)
		if err == nil && language == "en" {
			err = t.Name(ctx, groupNames(g)...)
		}
		if err != nil {
			return err
		}
		examples = slices.Concat(examples, synthetic)
	}
	ids, err := add(ctx, t, examples)
	if err != nil {
		return err
	}
	for i, e := range examples {
		for range repeats[e.source] - 1 {
			ids = append(ids, ids[i])
		}
	}
	done := 0
	report := func(int) { done++; fmt.Printf("epoch %d of %d\n", done, teachers*teacherEpochs+epochs) }
	if err := t.Distil(ctx, ids, teachers, teacherEpochs, report); err != nil {
		return err
	}
	return t.Learn(ctx, ids, epochs, report)
}

// calibrate aligns the scores with the Perspective API's, and then sets the toxicity threshold of each other language
// on its validation data.
func calibrate(ctx context.Context, t *toxicity.Trainer, d dataset) error {
	ids, err := add(ctx, t, d.perspective)
	if err != nil {
		return err
	}
	if err := t.Compare(ctx, ids[0]); err != nil {
		return err
	}
	for i := 1; i < len(toxicity.Languages); i++ {
		ids, err := add(ctx, t, slices.DeleteFunc(slices.Clone(d.validation), func(e example) bool {
			return e.language() != toxicity.Languages[i] || e.labels[toxicityLabel] != 0
		}))
		if err != nil {
			return err
		}
		to := toxicity.Threshold{Language: i, Label: toxicityLabel, Score: holdScore, Share: foreignFalsePositives}
		if err := t.Calibrate(ctx, ids, to); err != nil {
			return err
		}
	}
	return nil
}

// add adds examples to the trainer, and returns their IDs. There must be at least one.
func add(ctx context.Context, t *toxicity.Trainer, examples []example) (ids []int, err error) {
	if len(examples) == 0 {
		return nil, fmt.Errorf("the data lacks examples for training or calibration")
	}
	ids = make([]int, len(examples))
	for i, e := range examples {
		if ids[i], err = t.Add(ctx, e.text, e.labels); err != nil {
			return nil, err
		}
	}
	return ids, nil
}
