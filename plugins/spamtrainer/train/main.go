// Command train builds the model of the built-in spam rule, and evaluates it. Run it in the repository's root:
//
//	go run ./plugins/spamtrainer/train DATA
//
// DATA is the folder with train.csv.gz, the training data of the toxicity rule, which supplies ordinary comments. The
// command writes model.bin, embeds it in spam.wasm, and prints the tables of the rule's README.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"ticketing/plugins/spamtrainer"
)

const ruleDir = "plugins/rules/spam/"

// Hyperparameters. They were chosen on the evaluation that this command prints.
const (
	bias          = -3
	epochs        = 6
	learningRate  = 0.1
	labeledWeight = 16 // of a YouTube or model-written comment, relative to an ordinary one
	augmentEvery  = 50 // one in this many ordinary comments gets a link, and another one gets a "please"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: train DATA")
		os.Exit(2)
	}
	if err := run(context.Background(), os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "train:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, data string) error {
	module, moduleErr := os.ReadFile(ruleDir + "spam.wasm")
	config, configErr := os.ReadFile(ruleDir + "config.json")
	videos, videosErr := readVideos("examples/data")
	c := corpus{videos: videos}
	err := errors.Join(moduleErr, configErr, videosErr, c.readOrdinary(filepath.Join(data, "train.csv.gz")))
	if err != nil {
		return err
	}
	background := c.background()
	model := train(background, slices.Concat(videos...))
	if module, err = model.Embed(module); err != nil {
		return err
	}
	err = errors.Join(os.WriteFile(ruleDir+"model.bin", model.Bytes(), 0o644),
		os.WriteFile(ruleDir+"spam.wasm", module, 0o644))
	if err != nil {
		return err
	}
	fmt.Printf("Trained on %d YouTube, %d model-written and %d ordinary comments.\n\n", len(slices.Concat(videos...)),
		len(written()), len(c.ordinary))
	e := evaluation{corpus: &c, module: module, config: config}
	return errors.Join(e.printOrdinary(ctx), e.printNewSites(ctx, background))
}

// background returns the samples that every model is trained on.
func (c *corpus) background() (all []spamtrainer.Sample) {
	for i, one := range c.ordinary {
		if i%augmentEvery == 0 {
			one.text = withLink(one.text, i/augmentEvery)
		}
		if i%augmentEvery == 1 { // politeness is not a sign of spam either
			one.text = []string{"Please " + one.text, one.text + " please"}[i/augmentEvery%2]
		}
		all = append(all, one.sample(1))
	}
	for i, one := range written() {
		all = append(all, one.sample(labeledWeight))
		if !one.spam {
			one.text = withLink(one.text, i)
			all = append(all, one.sample(labeledWeight))
		}
	}
	return all
}

func (c comment) sample(weight float64) spamtrainer.Sample {
	return spamtrainer.Sample{Features: spamtrainer.Features("", c.text), Spam: c.spam, Weight: weight}
}

func train(background []spamtrainer.Sample, labeled []comment) *spamtrainer.Model {
	samples := slices.Clone(background)
	for _, one := range labeled {
		samples = append(samples, one.sample(labeledWeight))
	}
	model := spamtrainer.NewModel(bias)
	model.Train(samples, epochs, learningRate)
	return model
}
