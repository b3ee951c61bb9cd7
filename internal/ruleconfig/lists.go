package ruleconfig

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/go-json-experiment/json/jsontext"

	"ticketing/internal/text/lists"
)

// Kinds of lists.
const (
	Words   = "words"
	Domains = "domains"
)

// A List is one that the host looks for: the words or the domains of a set of the member "match".
type List struct {
	Set       int    // its number in match
	Kind      string // Words or Domains
	Label     string // what the set calls its hits: its label, or its signal
	Action    string // what a hit does; "" where the set does not say
	Disguised bool   // words are also found where people hide them
	Entries   []string
	Stored    string // a long list is stored elsewhere, under this name, and has no entries here
	Name      string // how people call it: its label if no other list of the kind has that, else its set's number
	Title     string // for display, such as "Self-promotion"
	given     string // the name that a set of the spam rule gives itself
	absent    bool   // the set has no such list yet
}

// Lists returns the lists of a configuration in their order. What is no set of texts is left out.
func Lists(config []byte) []List {
	return slices.DeleteFunc(possible(config), func(l List) bool { return l.absent })
}

// possible returns also the lists that sets may get.
func possible(config []byte) (all []List) {
	labels := map[[2]string]int{}
	_, _ = Each(config, func(l *List) error { // it only reads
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

// Find returns the list that a name and a kind mean; a set's number or title will do, and so will a label, which means the first
// that has it. Without a name it is the first of the kind. A set that is named may get its first list of the kind.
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

// Begin adds a set to a configuration, for a first list of its own: under a label, if it has one, and with an action,
// if one is named. It returns the list, still without entries.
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
			value, _ := marshal(m[1]) // no string fails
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

// Each calls do for every list, and for every one that a set may get, and returns the configuration with the entries
// that do leaves. The rest stays as it was written, and all of it if nothing changed.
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
				changed, sets[i] = true, next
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

// eachOf does for one set what Each does; nil: nothing changed.
func eachOf(number int, set jsontext.Value, do func(l *List) error) (next jsontext.Value, err error) {
	if set.Kind() == '[' { // words, and nothing else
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
		l := &List{Set: number, Kind: kind, Label: cmp.Or(of.Label, of.Signal), Action: of.Action,
			Disguised: of.Disguised && kind == Words}
		if name, ok := of.Name.(string); ok && of.Signal != "" {
			l.given = strings.TrimSpace(name)
		}
		i := slices.IndexFunc(all, func(m member) bool { return m.name == kind })
		if l.absent = i < 0; l.absent {
			i, all = len(all), append(all, member{kind, jsontext.Value("[]")})
		}
		value, is, err := edited(all[i].value, l, do)
		if err != nil {
			return nil, err
		}
		if is {
			changed, all[i].value = true, value
		} else if l.absent {
			all = all[:i]
		}
	}
	if !changed {
		return nil, nil
	}
	return object(all), nil
}

// edited returns a list of texts as do leaves it, and whether that is another one.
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

// Disguise says of a list of words whether they are also found where people hide them.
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
		value, _ := marshal(disguised) // no truth value fails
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

// Understood brings the domains of a configuration to one form, however they were written, and refuses what is none.
// What one of the configurations before has already stays as it is: it has judged, and means what it meant. So do the
// lines, by which faults are told, and what cannot be read, which others refuse.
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

// domainAt is the place of a domain in a configuration.
var domainAt = regexp.MustCompile(`^/match/(\d+)/domains/(\d+)$`)
