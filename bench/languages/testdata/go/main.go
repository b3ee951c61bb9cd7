package main

import "guest/rule"

type config struct {
	KnownAfter uint64 `json:"known_after"`
}

func init() { rule.RegisterConfigured(start) }

func main() {}

func isShouting(text string) bool {
	upper, lower := 0, 0
	for i := range len(text) {
		switch c := text[i]; {
		case 'A' <= c && c <= 'Z':
			upper++
		case 'a' <= c && c <= 'z':
			lower++
		}
	}
	return upper >= 20 && upper > lower
}

func start(c config) (func(rule.Item) rule.Verdict, error) {
	return func(item rule.Item) rule.Verdict {
		_, listed := rule.Match(0, rule.Text)
		if !listed {
			_, listed = rule.Match(0, rule.Title)
		}
		switch {
		case !listed && isShouting(item.Text()):
			return rule.Flag("shouting-0")
		case !listed:
			return rule.None()
		case item.Number(rule.Approved) >= c.KnownAfter:
			return rule.Flag("needs-review")
		}
		return rule.Hold("A moderator will review this.").Labelled("needs-review")
	}, nil
}
