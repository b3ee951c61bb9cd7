package main

import (
	"regexp"

	"guest/rule"
)

var link = regexp.MustCompile(`(?i)https?://([^\s/]+)`)

func init() { rule.RegisterConfigured(start) }

func main() {}

func start(map[string]any) (func(rule.Item) rule.Verdict, error) {
	return func(item rule.Item) rule.Verdict {
		links := link.FindAllStringSubmatch(item.Text(), -1)
		if len(links) == 0 {
			return rule.None()
		}
		return rule.Flag(links[len(links)-1][1])
	}, nil
}
