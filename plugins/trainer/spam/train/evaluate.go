package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/plugins/trainer/spam"
)

const (
	siteDecisions = 50 // that a site's model is trained on
	draws         = 3  // of those decisions, per video
)

// evaluation measures the real module, with every author treated as new.
type evaluation struct {
	*corpus
	module, config []byte
}

// tally runs a module on comments, and reports each result.
func tally(ctx context.Context, module, config []byte, comments []comment,
	count func(c comment, stopped bool)) error {
	items := make([]*domain.Item, len(comments))
	for i, c := range comments {
		items[i] = &domain.Item{Kind: domain.KindComment, Rev: 1, Text: c.text}
	}
	outcomes, err := spam.Run(ctx, module, config, items)
	for i := range outcomes {
		count(comments[i], outcomes[i].Catches())
	}
	return err
}

// printValidation prints how much of the validation data the shipped model stops.
func (e *evaluation) printValidation(ctx context.Context) error {
	sources := slices.Concat(spamSources, ordinarySources)
	counts := map[string]*domain.Confusion{}
	for _, source := range sources {
		counts[source] = &domain.Confusion{}
	}
	err := tally(ctx, e.module, e.config, slices.Concat(e.validation, e.heldOut), func(c comment, stopped bool) {
		counts[c.source].Add(stopped, c.spam)
	})
	fmt.Println("| Source | Comments | Spam stopped | Legitimate comments stopped |\n|---|--:|--:|--:|")
	for _, source := range sources {
		c := counts[source]
		fmt.Printf("| %s | %d | %d of %d | %s |\n", source, c.Total(), c.TruePositive, c.TruePositive+c.FalseNegative,
			falsePositiveRate(c))
	}
	return err
}

// result is one row of the table about new sites.
type result struct{ site, ordinary domain.Confusion }

// printNewSites treats each video in turn as a new site: the model and the phrase lists know only the other videos.
func (e *evaluation) printNewSites(ctx context.Context, background []spam.Sample) error {
	var shipped, retrained result
	for i, site := range e.videos {
		others := slices.Concat(slices.Delete(slices.Clone(e.videos), i, i+1)...)
		config, err := withoutPhrasesOf(e.config, site, others)
		if err != nil {
			return err
		}
		model := train(background, others)
		if err := e.measure(ctx, &shipped, model, config, site); err != nil {
			return err
		}
		if err := e.measureRetrained(ctx, &retrained, model, config, site); err != nil {
			return err
		}
	}
	fmt.Println("\n| On a new site | Precision | Recall | F1 | Ordinary comments stopped |\n|---|--:|--:|--:|--:|")
	shipped.print("As shipped")
	retrained.print(fmt.Sprintf("After %d decisions", siteDecisions))
	return nil
}

// measureRetrained adapts the model to random comments of the site, and measures it on the rest.
func (e *evaluation) measureRetrained(ctx context.Context, r *result, base *spam.Model, config []byte,
	site []comment) error {
	site, random := slices.Clone(site), rand.New(rand.NewPCG(1, 0))
	for range draws {
		random.Shuffle(len(site), func(i, j int) { site[i], site[j] = site[j], site[i] })
		model, err := spam.Load(base.Bytes())
		if err != nil {
			return err
		}
		var decided []spam.Sample
		for _, c := range site[:siteDecisions] {
			decided = append(decided, c.sample(1))
		}
		if err := e.measure(ctx, r, model.Adapted(decided), config, site[siteDecisions:]); err != nil {
			return err
		}
	}
	return nil
}

func (e *evaluation) measure(ctx context.Context, r *result, model *spam.Model, config []byte,
	site []comment) error {
	module, err := model.Embed(e.module)
	if err != nil {
		return err
	}
	return tally(ctx, module, config, slices.Concat(site, e.heldOut), func(c comment, stopped bool) {
		if slices.Contains(ordinarySources, c.source) {
			r.ordinary.Add(stopped, false)
		} else {
			r.site.Add(stopped, c.spam)
		}
	})
}

func (r *result) print(name string) {
	found := float64(r.site.TruePositive)
	wrong := float64(r.site.FalsePositive)
	missed := float64(r.site.FalseNegative)
	fmt.Printf("| %s | %.3f | %.3f | %.3f | %s |\n", name, found/(found+wrong), found/(found+missed),
		2*found/(2*found+wrong+missed), falsePositiveRate(&r.ordinary))
}

func falsePositiveRate(c *domain.Confusion) string {
	return fmt.Sprintf("%.2f%%", 100*float64(c.FalsePositive)/float64(c.FalsePositive+c.TrueNegative))
}

// withoutPhrasesOf removes the list entries that occur in a site's spam and in no other comment. The lists were
// written with all videos at hand, so these entries may have been taken from the site.
func withoutPhrasesOf(config []byte, site, others []comment) ([]byte, error) {
	var parsed map[string]any
	if err := json.Unmarshal(config, &parsed); err != nil {
		return nil, err
	}
	siteSpam := slices.DeleteFunc(slices.Clone(site), func(c comment) bool { return !c.spam })
	inSite := lowercase(siteSpam)
	inOthers := lowercase(others)
	sets, _ := parsed["match"].([]any)
	for _, set := range sets {
		members, _ := set.(map[string]any)
		for name, value := range members {
			if entries, ok := value.([]any); ok {
				members[name] = slices.DeleteFunc(entries, func(entry any) bool {
					phrase := []byte(strings.Trim(fmt.Sprint(entry), "*"))
					return bytes.Contains(inSite, phrase) && !bytes.Contains(inOthers, phrase)
				})
			}
		}
	}
	return json.Marshal(parsed)
}

func lowercase(comments []comment) (all []byte) {
	for _, c := range comments {
		all = append(all, strings.ToLower(c.text)+"\n"...)
	}
	return all
}
