package main

import (
	"bytes"
	"context"
	_ "embed"
	"fmt"
	"os"
	"slices"
	"text/template"

	"ticketing/plugins/trainer"
)

//go:embed card.md
var cardText string

// means says what each label is, in the order of [trainer.Names].
var means = [...]string{
	"Rude or disrespectful enough to make people leave", "Very hateful or aggressive", "Insulting", "Swearing or obscene",
	"A wish or plan to harm", "Hateful toward people because of their identity",
}

// steps are the thresholds that the card compares, in per cent.
var steps = [...]int{50, 70, 80, 90}

const usual = 8_000 // the score from which the rule holds, unless it is told otherwise

type card struct {
	Learnt, Tried, Compared int
	Parts                   int // of the cross-validation
	Labels                  []labelFigures
	Sources                 []sourceFigures
	Steps                   [len(steps)]int
	Shares                  []shares
	Groups                  []group
}

type labelFigures struct {
	Name, Means            string
	AUC, Precision, Recall float64
}

type sourceFigures struct {
	Name       string
	AUC, Wrong float64
	Harmless   int
}

type shares struct {
	Name         string
	Theirs, Ours [len(steps)]float64
}

// measure lets the rule judge examples that it has not learnt from, and those that another service has scored.
func (c *card) measure(ctx context.Context, module []byte, tried, compared []example) error {
	scores, err := judge(ctx, module, tried)
	if err != nil {
		return err
	}
	theirs, err := judge(ctx, module, compared)
	if err != nil {
		return err
	}
	c.describe(scores, theirs)
	for i := range c.Groups {
		if err := c.Groups[i].measure(ctx, module, scores); err != nil {
			return err
		}
	}
	return nil
}

func (c *card) describe(tried, compared []scored) {
	c.Tried, c.Compared, c.Parts, c.Steps, c.Sources = len(tried), len(compared), parts, steps, bySource(tried)
	for label, name := range trainer.Names {
		yes, no := with(tried, label, true), with(tried, label, false)
		caught, wrong := reach(yes, label, usual)*float64(len(yes)), reach(no, label, usual)*float64(len(no))
		c.Labels = append(c.Labels, labelFigures{name, means[label], auc(tried, label), caught / max(caught+wrong, 1), reach(yes, label, usual)})
		s := shares{Name: name}
		for i, step := range steps {
			s.Ours[i] = reach(compared, label, uint16(step*100))
			for _, one := range compared {
				if one.labels[label] >= float32(step)/100 {
					s.Theirs[i] += 1 / float64(len(compared))
				}
			}
		}
		c.Shares = append(c.Shares, s)
	}
}

func bySource(tried []scored) (all []sourceFigures) {
	var names []string
	for _, s := range tried {
		if !slices.Contains(names, s.source) {
			names = append(names, s.source)
		}
	}
	slices.Sort(names)
	for _, name := range names {
		of := slices.DeleteFunc(slices.Clone(tried), func(s scored) bool { return s.source != name })
		harmless := with(of, 0, false)
		all = append(all, sourceFigures{name, auc(of, 0), reach(harmless, 0, usual), len(harmless)})
	}
	return all
}

func (c card) write(path string) error {
	percent := func(v float64) string { return fmt.Sprintf("%.1f %%", 100*v) }
	var text bytes.Buffer
	form := template.Must(template.New("card").Funcs(template.FuncMap{"percent": percent}).Parse(cardText))
	if err := form.Execute(&text, c); err != nil {
		return err
	}
	return os.WriteFile(path, text.Bytes(), 0o644)
}
