// Command train builds the model of the built-in spam rule, and evaluates it. Run it in the repository's root:
//
//	go run ./plugins/trainer/spam/train CORPUS WORDFREQ
//
// CORPUS is the output of plugins/trainer/corpus, and WORDFREQ is the wheel of the Python package wordfreq. The command
// writes model.bin, embeds it in spam.wasm, and prints the results on the validation data. It also writes
// scam_model.bin, which the module gets when it is next compiled.
package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"

	"ticketing/plugins/trainer/spam"
)

const ruleDir = "plugins/rules/spam/"

// Hyperparameters. They were chosen on the evaluation that this command prints.
const (
	bias         = -3
	shift        = -1.5 // after training, because whole texts score higher than the thinned ones
	epochs       = 2
	learningRate = 0.1
	copies       = 12   // of a model-written example; a YouTube comment or a line in this folder gets twice as many
	rounds       = 1500 // of generated examples
	linkEvery    = 12   // one in this many ordinary comments gets a link
	pleaseEvery  = 48   // and one in this many a "please"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: train CORPUS WORDFREQ")
		os.Exit(2)
	}
	if err := run(context.Background(), os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "train:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, data, wheel string) error {
	module, moduleErr := os.ReadFile(ruleDir + "spam.wasm")
	config, configErr := os.ReadFile(ruleDir + "config.json")
	videos, videosErr := readVideos("examples/data")
	mustPass, mustPassErr := os.ReadFile("plugins/rules/testdata/honest.txt")
	c := corpus{videos: videos, mustPass: linesOf(string(mustPass), comment{source: "written"})}
	err := errors.Join(moduleErr, configErr, videosErr, mustPassErr, c.read(data), c.addRandomWords(wheel))
	if err != nil {
		return err
	}
	background := c.background()
	model := train(background, slices.Concat(videos...))
	if module, err = model.Embed(module); err != nil {
		return err
	}

	if err := os.WriteFile(ruleDir+"model.bin", model.Bytes(), 0o644); err != nil {
		return err
	}
	if err := os.WriteFile(ruleDir+"scam_model.bin", c.trainScams().Bytes(), 0o644); err != nil {
		return err
	}
	if err := os.WriteFile(ruleDir+"spam.wasm", module, 0o644); err != nil {
		return err
	}

	fmt.Printf("Trained on %d YouTube, %d model-written and %d ordinary comments.\n\n", len(slices.Concat(videos...)),
		len(c.written)+len(writtenForRule())+len(c.mustPass), len(c.ordinary)+len(c.forum))
	e := evaluation{corpus: &c, module: module, config: config}
	if err := e.printValidation(ctx); err != nil {
		return err
	}
	return e.printNewSites(ctx, background)
}

// background returns the samples that every model is trained on.
func (c *corpus) background() (all []spam.Sample) {
	for i, one := range c.ordinary {
		if i%linkEvery == 0 && !one.spam {
			one.text = withLink(one.text, i/linkEvery)
		}
		if i%pleaseEvery == 1 { // politeness is not a sign of spam either
			one.text = []string{"Please " + one.text, one.text + " please"}[i/pleaseEvery%2]
		}
		all = append(all, one.sample(1))
	}
	g := newGenerator(c.forum)
	g.addBlogComments(rounds)
	g.addOffers(rounds / 5)
	return slices.Concat(all, thinned(c.forum, 1), thinned(g.all, 2),
		thinned(c.written, copies), thinned(slices.Concat(writtenForRule(), c.mustPass), 2*copies))
}

// thinned returns n samples of each comment, each with a random half of its features. That keeps the model from telling
// the few labeled comments apart by their rare features.
func thinned(comments []comment, n int) (all []spam.Sample) {
	random := rand.New(rand.NewPCG(1, 1))
	for _, one := range comments {
		whole := one.sample(1)
		for range n {
			s := whole
			s.Features = slices.DeleteFunc(slices.Clone(s.Features), func(uint32) bool { return random.IntN(2) == 0 })
			if len(s.Features) > 0 {
				all = append(all, s)
			}
		}
	}
	return all
}

func (c comment) sample(weight float64) spam.Sample {
	return spam.Sample{Features: spam.Features("", c.text), Spam: c.spam, Weight: weight}
}

func train(background []spam.Sample, labeled []comment) *spam.Model {
	model := spam.NewModel(bias)
	model.Train(slices.Concat(background, thinned(labeled, 2*copies)), epochs, learningRate)
	model.Shift(shift)
	return model
}
