package main

import (
	"fmt"
	"math"
	"strings"

	"ticketing/domain"
)

// score compares one rule, or all together, with the labels. Caught means rejected or held.
type score struct {
	Rule       string  `json:"rule"`
	CaughtSpam int     `json:"caughtSpam"`
	MissedSpam int     `json:"missedSpam"`
	CaughtHam  int     `json:"caughtHam"`
	PassedHam  int     `json:"passedHam"`
	Rejected   int     `json:"rejected"`
	Held       int     `json:"held"`
	Failed     int     `json:"failed"`
	Precision  float64 `json:"precision"`
	Recall     float64 `json:"recall"`
	F1         float64 `json:"f1"`
}

// count adds one evaluated comment.
func (s *score) count(spam, rejected, held bool) {
	if rejected {
		s.Rejected++
	} else if held {
		s.Held++
	}
	caught := rejected || held
	switch {
	case spam && caught:
		s.CaughtSpam++
	case spam:
		s.MissedSpam++
	case caught:
		s.CaughtHam++
	default:
		s.PassedHam++
	}
}

// complete computes the ratios. A ratio whose denominator is zero is 0.
func (s *score) complete() {
	ratio := func(a, b int) float64 {
		if b == 0 {
			return 0
		}
		return float64(a) / float64(b)
	}
	s.Precision = ratio(s.CaughtSpam, s.CaughtSpam+s.CaughtHam)
	s.Recall = ratio(s.CaughtSpam, s.CaughtSpam+s.MissedSpam)
	if sum := s.Precision + s.Recall; sum > 0 {
		s.F1 = 2 * s.Precision * s.Recall / sum
	}
}

// scores compares decisions with labels.
type scores struct {
	Comments     int      `json:"comments"`
	New          int      `json:"new"` // the other comments were imported and decided earlier
	Spam         int      `json:"spam"`
	Seconds      float64  `json:"seconds"`
	MsPerComment float64  `json:"msPerComment"`
	Rules        []*score `json:"rules"`
	All          *score   `json:"all"`

	byRule map[string]*score
}

func newScores() *scores { return &scores{All: &score{Rule: "all rules"}, byRule: map[string]*score{}} }

// add counts a comment's automatic decision.
func (s *scores) add(spam bool, d domain.Decision) {
	s.Comments++
	if spam {
		s.Spam++
	}
	worst := domain.ActionNone
	for _, r := range d.Rules {
		if r.Rule == toxicityRule {
			continue // the labels are about spam, not toxicity
		}
		worst = max(worst, r.Action)
		one := s.byRule[r.Rule]
		if one == nil {
			one = &score{Rule: r.Rule}
			s.byRule[r.Rule] = one
			s.Rules = append(s.Rules, one)
		}
		if r.Failure != "" {
			one.Failed++
		}
		one.count(spam, r.Action == domain.ActionReject, r.Action == domain.ActionHold)
	}
	s.All.count(spam, worst == domain.ActionReject, worst == domain.ActionHold)
}

func (s *scores) complete(seconds float64) {
	s.Seconds = seconds
	s.MsPerComment = 1000 * seconds / float64(max(1, s.Comments))
	for _, r := range append(s.Rules, s.All) {
		r.complete()
	}
}

// printScores prints the scores as a table and a bar chart.
func (a *app) printScores(s *scores, videos int) error {
	fmt.Fprintf(a.out, "%s from %s, %d labeled spam; ", plural(s.Comments, "comment"),
		plural(videos, "video"), s.Spam)
	if s.New < s.Comments {
		fmt.Fprintf(a.out, "%d already imported\n\n", s.Comments-s.New)
	} else {
		fmt.Fprintf(a.out, "imported and moderated in %.2f s, %.2f ms each\n\n", s.Seconds, s.MsPerComment)
	}
	var rows [][]string
	for _, r := range append(s.Rules, s.All) {
		m := ratios(r.CaughtSpam, r.CaughtHam, r.MissedSpam)
		rows = append(rows, []string{r.Rule, fmt.Sprint(r.CaughtSpam), fmt.Sprint(r.MissedSpam), fmt.Sprint(r.CaughtHam),
			fmt.Sprint(r.PassedHam), fmt.Sprint(r.Rejected), fmt.Sprint(r.Held), percent(m.Precision), percent(m.Recall),
			percent(m.F1)})
	}
	err := a.table([]string{"RULE", "SPAM CAUGHT", "SPAM MISSED", "HAM CAUGHT", "HAM PASSED", "REJECTED", "HELD",
		"PRECISION", "RECALL", "F1"}, rows)
	if err != nil {
		return err
	}
	fmt.Fprintln(a.out)
	width := 0
	for _, r := range append(s.Rules, s.All) {
		width = max(width, len(r.Rule))
	}
	for _, r := range append(s.Rules, s.All) {
		m := ratios(r.CaughtSpam, r.CaughtHam, r.MissedSpam)
		fmt.Fprintf(a.out, "%-*s  precision %s %s\n", width, r.Rule, bar(m.Precision), percent(m.Precision))
		fmt.Fprintf(a.out, "%-*s  recall    %s %s\n", width, "", bar(m.Recall), percent(m.Recall))
	}
	return nil
}

// ratios returns precision, recall and F1 for display.
func ratios(truePositive, falsePositive, falseNegative int) domain.Ratios {
	return domain.Confusion{
		TruePositive:  uint64(truePositive),
		FalsePositive: uint64(falsePositive),
		FalseNegative: uint64(falseNegative),
	}.Ratios()
}

// undefined is printed for a ratio or an average of nothing.
const undefined = "n/a"

func percent(x float64) string {
	if math.IsNaN(x) {
		return undefined
	}
	return fmt.Sprintf("%.1f %%", 100*x)
}

// bar draws a bar for a fraction from 0 to 1.
func bar(x float64) string {
	const width = 40
	n := 0
	if !math.IsNaN(x) {
		n = int(x*width + 0.5)
	}
	return strings.Repeat("█", n) + strings.Repeat("░", width-n)
}
