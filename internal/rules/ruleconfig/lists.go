package ruleconfig

import (
	"bytes"
	"cmp"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"ticketing/internal/text/lists"
)

// Kinds of lists.
const (
	Words   = "words"
	Domains = "domains"
)

// A List holds the words or the domains of one set in a configuration's "match" property.
type List struct {
	Set       int    // the set's index in match
	Kind      string // Words or Domains
	Label     string // the set's label, or else its signal
	Action    string // the action on a match, or "" if the set has none
	Disguised bool   // obfuscated spellings also match
	Entries   []string
	Stored    string // the name of a long list that is stored separately; Entries is then empty
	Name      string // the label if it is unique for the kind, and otherwise the set's number
	Title     string // for display, such as "Self-promotion"
	given     string // the name that a set of the spam rule gives itself
	absent    bool   // the set has no such list yet
}

// Allows reports whether a match counts in the author's favor, as in two of the spam rule's lists.
func (l *List) Allows() bool { return l.Label == "known-site" || l.Label == "ordinary" }

// Lists returns a configuration's lists in order. It skips malformed sets.
func Lists(config []byte) []List {
	return slices.DeleteFunc(possible(config), func(l List) bool { return l.absent })
}

// possible is like Lists, but includes the lists that a set could have and does not have yet.
func possible(config []byte) (all []List) {
	labels := map[[2]string]int{}
	_, _ = Each(config, func(l *List) error { // the callback changes nothing
		all = append(all, *l)
		labels[[2]string{l.Kind, l.Label}]++
		return nil
	})
	for i := range all {
		l := &all[i]
		l.Name = l.Label
		if l.Label == "" || labels[[2]string{l.Kind, l.Label}] > 1 {
			l.Name = strconv.Itoa(l.Set + 1)
		}
		l.Title = l.title(all[:i])
	}
	return all
}

// Find returns the first list of a kind whose label, set number or title is name. If name is empty, it returns the
// first list of that kind. A label or number can also select a list that its set does not have yet.
func Find(config []byte, name, kind string) (*List, error) {
	all := possible(config)
	for i := range all {
		l := &all[i]
		if l.Kind == kind && ((name == "" && !l.absent) || (name != "" && (name == l.Label || name == strconv.Itoa(l.Set+1)))) {
			return l, nil
		}
	}
	if i := slices.IndexFunc(all, func(l List) bool { return l.Kind == kind && l.Title == name && !l.absent }); i >= 0 {
		return &all[i], nil
	}
	if name != "" {
		return nil, fmt.Errorf("the configuration has no list %q", name)
	}
	return nil, fmt.Errorf("the configuration has no list of %s", kind)
}

// Begin appends a set with an optional label and action to a configuration. It returns the new configuration and the
// set's empty list.
func Begin(config []byte, label, kind, action string) ([]byte, *List, error) {
	all, err := members(config)
	if err != nil {
		return config, nil, err
	}
	sets := []jsontext.Value{}
	for _, m := range all {
		if m.name == "match" && json.Unmarshal(m.value, &sets) != nil {
			return config, nil, errors.New("match must be a list of objects")
		}
	}
	var set []member
	for _, m := range [][2]string{{"label", label}, {"action", action}} {
		if m[1] != "" {
			value, _ := marshal(m[1]) // marshaling a string cannot fail
			set = append(set, member{m[0], value})
		}
	}
	match, err := marshal(append(sets, object(set)))
	if err != nil {
		return config, nil, err
	}
	if config, err = Set(config, "match", match); err != nil {
		return config, nil, err
	}
	list, err := Find(config, strconv.Itoa(len(sets)+1), kind)
	return config, list, err
}

// Each calls do for every list, including those that a set does not have yet, and returns the configuration with do's
// changes to the entries. Other values are preserved. If do changes nothing, config is returned as it is.
func Each(config []byte, do func(l *List) error) ([]byte, error) {
	all, err := members(config)
	if err != nil {
		return config, err
	}
	for _, m := range all {
		var sets []jsontext.Value
		if m.name != "match" || json.Unmarshal(m.value, &sets) != nil {
			continue
		}
		changed := false
		for i, set := range sets {
			next, err := eachOf(i, set, do)
			if err != nil {
				return config, err
			}
			if next != nil {
				changed = true
				sets[i] = next
			}
		}
		if !changed {
			return config, nil
		}
		value, err := marshal(sets)
		if err != nil {
			return config, err
		}
		return Set(config, m.name, value)
	}
	return config, nil
}

// eachOf is like Each for one set. It returns nil if nothing changed.
func eachOf(number int, set jsontext.Value, do func(l *List) error) (next jsontext.Value, err error) {
	if set.Kind() == '[' { // a bare array of words
		next, _, err = edited(set, &List{Set: number, Kind: Words}, do)
		return next, err
	}
	var of struct {
		Label, Signal, Action string
		Name                  any
		Disguised             bool
	}
	if set.Kind() != '{' || json.Unmarshal(set, &of) != nil {
		return nil, nil
	}
	all, err := members(set)
	if err != nil {
		return nil, err
	}
	changed := false
	for _, kind := range []string{Words, Domains} {
		l := &List{
			Set:       number,
			Kind:      kind,
			Label:     cmp.Or(of.Label, of.Signal),
			Action:    of.Action,
			Disguised: of.Disguised && kind == Words,
		}
		if name, ok := of.Name.(string); ok && of.Signal != "" {
			l.given = strings.TrimSpace(name)
		}
		i := slices.IndexFunc(all, func(m member) bool { return m.name == kind })
		if l.absent = i < 0; l.absent {
			i = len(all)
			all = append(all, member{kind, jsontext.Value("[]")})
		}
		value, is, err := edited(all[i].value, l, do)
		if err != nil {
			return nil, err
		}
		if is {
			changed = true
			all[i].value = value
		} else if l.absent {
			all = all[:i]
		}
	}
	if !changed {
		return nil, nil
	}
	return object(all), nil
}

// edited decodes a list and passes it to do. If do changes the list, edited returns its new encoding and true.
func edited(value jsontext.Value, l *List, do func(l *List) error) (jsontext.Value, bool, error) {
	if json.Unmarshal(value, &l.Entries) != nil &&
		(json.Unmarshal(value, &l.Stored) != nil || !strings.HasPrefix(l.Stored, "sha256:")) {
		return nil, false, nil
	}
	before := slices.Clone(l.Entries)
	stored := l.Stored
	if err := do(l); err != nil || (slices.Equal(before, l.Entries) && stored == l.Stored) {
		return nil, false, err
	}
	var next any = l.Entries
	if l.Stored != "" {
		next = l.Stored
	}
	text, err := marshal(next)
	return text, true, err
}

// Put replaces the entries of one list, or the name under which they are stored.
func Put(config []byte, list *List) ([]byte, error) {
	return Each(config, func(l *List) error {
		if l.Set == list.Set && l.Kind == list.Kind {
			l.Entries = list.Entries
			l.Stored = list.Stored
		}
		return nil
	})
}

// Disguise sets whether a word list also matches obfuscated spellings.
func Disguise(config []byte, list *List, disguised bool) ([]byte, error) {
	if list.Disguised == disguised {
		return config, nil
	}
	all, err := members(config)
	if err != nil {
		return config, err
	}
	for _, m := range all {
		var sets []jsontext.Value
		if m.name != "match" || json.Unmarshal(m.value, &sets) != nil || list.Set >= len(sets) {
			continue
		}
		value, _ := marshal(disguised) // marshaling a bool cannot fail
		if sets[list.Set], err = Set(sets[list.Set], "disguised", value); err != nil {
			return config, errors.New("the list must be a JSON object to have options")
		}
		if value, err = marshal(sets); err != nil {
			return config, err
		}
		return Set(config, m.name, value)
	}
	return config, nil
}

// AddWord adds a word to the list of a label, or to the first list that has words if the label is empty.
func AddWord(config []byte, label, word string) ([]byte, error) {
	list, err := Find(config, label, Words)
	if err != nil {
		return nil, err
	}
	if list.Stored != "" {
		return nil, fmt.Errorf(
			"the list %q is stored separately because of its size; edit it with ticketing plugin words", list.Name)
	}
	if !slices.Contains(list.Entries, word) {
		list.Entries = append(list.Entries, word)
	}
	return Put(config, list)
}

// Understood normalizes the domains in a configuration, and rejects invalid ones. Entries that appear in an earlier
// configuration are kept as they are, so that their meaning does not change. Line numbers are preserved for error
// messages. Malformed JSON is returned unchanged, for validation to reject.
func Understood(config []byte, before ...[]byte) ([]byte, error) {
	known := map[string]bool{}
	for _, c := range before {
		for _, l := range Lists(c) {
			for _, e := range l.Entries {
				known[e] = known[e] || l.Kind == Domains
			}
		}
	}
	var out []byte
	done := 0
	d := jsontext.NewDecoder(bytes.NewReader(config), jsontext.AllowDuplicateNames(true))
	for d.PeekKind() != 0 {
		if d.PeekKind() != '"' {
			if _, err := d.ReadToken(); err != nil {
				return config, nil
			}
			continue
		}
		value, err := d.ReadValue()
		if err != nil {
			return config, nil
		}
		place := domainAt.FindStringSubmatch(string(d.StackPointer()))
		var entry string
		if place == nil || json.Unmarshal(value, &entry) != nil || known[entry] {
			continue
		}
		domain, err := lists.Domain(entry)
		if err != nil {
			return config, fmt.Errorf("match[%s].domains[%s]: %.80q: %w", place[1], place[2], entry, err)
		}
		if domain != entry {
			end := int(d.InputOffset())
			out = append(append(out, config[done:end-len(value)]...), strconv.Quote(domain)...) // it is ASCII
			done = end
		}
	}
	return append(out, config[done:]...), nil
}

// domainAt matches the JSON pointer of a domain entry.
var domainAt = regexp.MustCompile(`^/match/(\d+)/domains/(\d+)$`)
