package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/text/lists"
)

// configEdit holds the flags that change individual values of a configuration.
type configEdit struct {
	set   []string // NAME=VALUE, where NAME is a dotted path
	words []string // WORD or LABEL:WORD
}

func (e *configEdit) flags(c *cobra.Command) {
	c.Flags().StringArrayVar(&e.set, "set", nil,
		"change one config value and keep the rest, such as hold=30 or points.link=10; may be repeated")
	c.Flags().StringArrayVar(&e.words, "add-word", nil,
		"add a word to the config's first word list, or use LABEL:WORD to choose the list; may be repeated")
}

// apply returns a config with the changes.
func (e *configEdit) apply(config json.RawMessage) (json.RawMessage, error) {
	for _, s := range e.set {
		path, text, ok := strings.Cut(s, "=")
		if !ok {
			return nil, fmt.Errorf("--set %s: expected NAME=VALUE", s)
		}
		value := []byte(text)
		if !json.Valid(value) {
			value, _ = json.Marshal(text) // marshaling a string cannot fail
		}
		var err error
		if config, err = ruleconfig.Set(config, path, value); err != nil {
			return nil, fmt.Errorf("--set %s: %w", s, err)
		}
	}
	for _, w := range e.words {
		label, word, ok := strings.Cut(w, ":")
		if !ok {
			label = ""
			word = w
		}
		var err error
		if config, err = ruleconfig.AddWord(config, label, word); err != nil {
			return nil, fmt.Errorf("--add-word %s: %w", w, err)
		}
	}
	return config, nil
}

// warnOfLosses warns about lists that a new configuration removes.
func (a *app) warnOfLosses(now, next json.RawMessage) {
	if lost := ruleconfig.Lost(now, next); len(lost) > 0 {
		fmt.Fprintf(a.err, "this config removes %s; use --set or --add-word to change one value and keep the rest\n",
			strings.Join(lost, ", "))
	}
}

// warnOfWords warns about newly added words that will probably not match as intended.
func (a *app) warnOfWords(now, next json.RawMessage) {
	known := map[string]bool{}
	for _, l := range ruleconfig.Lists(now) {
		for _, word := range l.Entries {
			known[word] = true
		}
	}
	for _, l := range ruleconfig.Lists(next) {
		if l.Kind != ruleconfig.Words {
			continue
		}
		added := slices.DeleteFunc(l.Entries, func(word string) bool { return known[word] })
		for _, n := range lists.Words(strings.Join(added, "\n")).Warned {
			fmt.Fprintf(a.err, "%s, %s: %s\n", display.Printable(l.Name), display.Printable(n.Text), n.Why)
		}
	}
}

// remainingCandidate returns a canary or shadow as it should be after an activation: nil if it has become the active
// version, and otherwise unchanged.
func remainingCandidate(c *client.Candidate, was, active string, config json.RawMessage) *client.Candidate {
	if c != nil && c.Digest == active && (was != active || sameConfig(c.Config, config)) {
		return nil
	}
	return c
}

func sameConfig(a, b json.RawMessage) bool {
	var one, other bytes.Buffer
	return json.Compact(&one, a) == nil && json.Compact(&other, b) == nil && one.String() == other.String()
}
