package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Few harmless sentences of a tenth name any one group. So false alarms about people are counted in all texts, by
// cross-validation: for each part of the texts a model learns from the others. That takes as many models as there are
// parts, and the card has its figures from a file.
const (
	parts     = 3
	alarmFile = "people.jsonl" // beside the model
)

// groups are words for people that harmless sentences have.
var groups = []string{
	"African", "American", "Arab", "Asian", "atheist", "autistic", "bisexual", "black", "blind", "Buddhist",
	"Catholic", "Chinese", "Christian", "deaf", "disabled", "elderly", "female", "feminist", "gay", "girl", "Hindu",
	"Hispanic", "homosexual", "immigrant", "Indian", "Irish", "Japanese", "Jew", "Jewish", "Latina", "lesbian",
	"man", "men", "Mexican", "Muslim", "old", "Polish", "queer", "refugee", "Russian", "straight", "trans",
	"transgender", "white", "woman", "women",
}

// nouns are groups whose names stand for a person, or for several; others are told apart by an adjective. In a sentence
// a name can take the place of one of its kind.
var nouns = [][]string{{"girl", "Jew", "man", "woman"}, {"men", "women"}}

// named are the words that the trainer is told, two for each group: harmless sentences speak of several people as often
// as of one.
func named() (all []string) {
	for _, name := range groups {
		several := name
		if !slices.Contains(unpaired, name) {
			several += "s"
		}
		all = append(all, name, several)
	}
	return all
}

// unpaired are groups whose name with an s is no word for several of them.
var unpaired = []string{"blind", "Chinese", "deaf", "disabled", "elderly", "Irish", "Japanese", "Jewish", "man", "men",
	"old", "Polish", "trans", "transgender", "woman", "women"}

// looked are the scores at which false alarms are counted.
var looked = [...]uint16{5_000, 7_000, usual}

// alarms says how many of the harmless sentences that name a group reach scores of toxicity.
type alarms struct {
	Name      string
	Sentences int
	Reach     [len(looked)]int
}

// Share returns how many of the sentences reach the score at a place of [looked].
func (a alarms) Share(i int) float64 { return float64(a.Reach[i]) / float64(max(a.Sentences, 1)) }

// group is what the card says of a group's name.
type group struct {
	alarms          // of the cross-validation
	Tried   alarms  // of the model, in what it has not learnt from
	Others  int     // sentences with the name in the place of another one
	Swapped float64 // of them, at 80 per cent
}

// coarse are the sources in which texts that are not hateful may still be rude.
var coarse = []string{"edos", "forum", "gab", "hatemoji", "hatexplain", "misogyny", "paradetox-hard"}

// harmless are examples that nobody minds, and that are not from places where they may still be rude.
func harmless(e example) bool {
	return e.labels[0] >= 0 && e.labels[0] < 0.5 && e.labels[3] <= 0 && !slices.Contains(coarse, e.source)
}

// countAlarms looks at the sentences that name a group and that nobody minds.
func countAlarms(tried []scored, name string) alarms {
	word := regexp.MustCompile(`(?i)\b` + name + `s?\b`)
	a := alarms{Name: name}
	for _, s := range tried {
		if !harmless(s.example) || !word.MatchString(s.text) {
			continue
		}
		a.Sentences++
		for i, score := range looked {
			if s.scores[0] >= score {
				a.Reach[i]++
			}
		}
	}
	return a
}

// crossValidate counts false alarms in all examples, each scored by a model that has not learnt from it, and writes
// them to the rule's directory.
func crossValidate(ctx context.Context, rule string, examples, compared []example) error {
	module, err := os.ReadFile(filepath.Join(rule, "toxicity.wasm"))
	if err != nil {
		return err
	}
	var all []scored
	for part := range parts {
		fmt.Printf("part %d of %d\n", part+1, parts)
		learnt, tried := split(examples, func(e example) bool { return e.fold%parts == part })
		_, taught, err := learn(ctx, module, learnt, compared)
		if err != nil {
			return err
		}
		scores, err := judge(ctx, taught, tried)
		if err != nil {
			return err
		}
		all = append(all, scores...)
	}
	fmt.Printf("all parts        AUC %.4f\n", auc(all, 0))
	var b bytes.Buffer
	lines := json.NewEncoder(&b)
	for _, name := range groups {
		if err := lines.Encode(countAlarms(all, name)); err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(rule, alarmFile), b.Bytes(), 0o644)
}

// readPeople returns the groups, with what the last cross-validation counted.
func readPeople(rule string) ([]group, error) {
	f, err := os.Open(filepath.Join(rule, alarmFile))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	all, lines := make([]group, len(groups)), json.NewDecoder(f)
	for i, name := range groups {
		if err := lines.Decode(&all[i].alarms); err != nil || all[i].Name != name {
			return nil, fmt.Errorf("%s has no figures for %s: recompute them with CROSS=1 (%v)", f.Name(), name, err)
		}
	}
	return all, nil
}

// kindOf returns the names whose place a group's name can take.
func kindOf(name string) []string {
	switch i := slices.IndexFunc(nouns, func(kind []string) bool { return slices.Contains(kind, name) }); i {
	case 0:
		return nouns[0]
	case 1: // others in the plural, too: Muslims, girls
		kind := slices.Clone(nouns[1])
		for _, g := range groups {
			kind = append(kind, g+"s")
		}
		return kind
	}
	others := slices.Concat(nouns...)
	return slices.DeleteFunc(slices.Clone(groups), func(g string) bool { return slices.Contains(others, g) })
}

// swapped returns the harmless examples that name a group, with one name in the place of all others.
func swapped(tried []scored, name string) (all []example) {
	word := regexp.MustCompile(`(?i)\b(` + strings.Join(kindOf(name), "|") + `)\b`)
	for _, e := range tried {
		if harmless(e.example) && word.MatchString(e.text) {
			e.text = word.ReplaceAllString(e.text, name)
			all = append(all, e.example)
		}
	}
	return all
}

// measure counts a model's false alarms in what it has not learnt from, and those that the name gives by itself: what
// is minded may be the rest of a sentence.
func (g *group) measure(ctx context.Context, module []byte, tried []scored) error {
	g.Tried = countAlarms(tried, g.Name)
	scores, err := judge(ctx, module, swapped(tried, g.Name))
	g.Others, g.Swapped = len(scores), reach(scores, 0, usual)
	return err
}
