package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/internal/ruleconfig"
	"ticketing/internal/text/lists"
)

// configEdit is what somebody changes of a config without writing all of it.
type configEdit struct {
	set   []string // NAME=VALUE, with points between the names of what is within something else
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
			value, _ = json.Marshal(text) // no string fails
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

// warnOfLosses says which lists of its present config a rule loses.
func (a *app) warnOfLosses(now, next json.RawMessage) {
	if lost := ruleconfig.Lost(now, next); len(lost) > 0 {
		fmt.Fprintf(a.err, "this config removes %s; use --set or --add-word to change one value and keep the rest\n",
			strings.Join(lost, ", "))
	}
}

// warnOfWords names the words that are new in a config, and will not be looked for as they seem to be meant.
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
			fmt.Fprintf(a.err, "%s, %s: %s\n", printable(l.Name), printable(n.Text), n.Why)
		}
	}
}

// stays returns a candidate that goes on beside what judges from now on: one that is what judges is none any more.
func stays(c *client.Candidate, was, active string, config json.RawMessage) *client.Candidate {
	if c != nil && c.Digest == active && (was != active || sameConfig(c.Config, config)) {
		return nil
	}
	return c
}

func sameConfig(a, b json.RawMessage) bool {
	var one, other bytes.Buffer
	return json.Compact(&one, a) == nil && json.Compact(&other, b) == nil && one.String() == other.String()
}
