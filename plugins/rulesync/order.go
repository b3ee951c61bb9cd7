package rulesync

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleconfig"
)

// This file merges the order of the conditions. The server stores a sequence, and each file has a number. The two sides
// are compared only on the conditions that both have, so adding or deleting a condition does not change the order.

// A sequence has the names of conditions, first to last.
type sequence []string

// within returns the names that other also has.
func (s sequence) within(other sequence) (both sequence) {
	for _, name := range s {
		if slices.Contains(other, name) {
			both = append(both, name)
		}
	}
	return both
}

// arrangedLike puts the names that model also has into the model's order. All other names keep their positions.
func (s sequence) arrangedLike(model sequence) sequence {
	next := model.within(s)
	arranged := slices.Clone(s)
	for i, name := range s {
		if slices.Contains(model, name) {
			arranged[i] = next[0]
			next = next[1:]
		}
	}
	return arranged
}

// with inserts the names of source that s lacks, between their neighbors in source. If s has other names there, a new
// name follows the one that it replaces, or else all of them.
func (s sequence) with(source sequence, replaces func(name, old string) bool) sequence {
	s = slices.Clone(s)
	for i, name := range source {
		if slices.Contains(s, name) {
			continue
		}

		at := len(s)
		for at > 0 && !slices.Contains(source[:i], s[at-1]) {
			at--
		}
		for at < len(s) && !slices.Contains(source, s[at]) {
			at++
			if replaces(name, s[at-1]) {
				break
			}
		}
		s = slices.Insert(s, at, name)
	}
	return s
}

// diffSequences describes the part in which two orders of the same conditions differ.
func diffSequences(from, to sequence) []ruleconfig.Change {
	for len(from) > 0 && from[0] == to[0] {
		from, to = from[1:], to[1:]
	}
	for n := len(from) - 1; n >= 0 && from[n] == to[n]; n-- {
		from, to = from[:n], to[:n]
	}
	return []ruleconfig.Change{{
		Path:    []string{conditionsDir},
		Removed: []string{strings.Join(from, ", ")},
		Added:   []string{strings.Join(to, ", ")},
	}}
}

// The base of the order is a list of short hashes of the names. It is split into the records "order 0", "order 1" and so
// on, and ends with the first record that is not full.
const (
	nameHashLength = 8
	namesPerRecord = domain.MaxAppliedField / nameHashLength
)

// An orderRecord is one part of the base. It is its own fingerprint.
type orderRecord string

func orderRecordKey(n int) Key { return Key{Order, fmt.Sprint(n)} }

func nameHash(name string) string {
	digest := domain.DigestOf([]byte(name))
	return base64.RawURLEncoding.EncodeToString(digest[:])[:nameHashLength]
}

// records returns the objects that make the sequence the base.
func (s sequence) records() objects {
	all := objects{}
	for n := range len(s)/namesPerRecord + 1 {
		var hashes strings.Builder
		for _, name := range s[n*namesPerRecord : min(len(s), (n+1)*namesPerRecord)] {
			hashes.WriteString(nameHash(name))
		}
		all[orderRecordKey(n)] = orderRecord(hashes.String())
	}
	return all
}

// recordedIn returns the names of s that a base has, in the order of the base. records has fingerprints, by object.
func (s sequence) recordedIn(records map[string]string) (base sequence) {
	byHash := map[string]string{}
	for _, name := range s {
		byHash[nameHash(name)] = name
	}

	for n := 0; ; n++ {
		record := records[orderRecordKey(n).String()]
		for hash := range slices.Chunk([]byte(record), nameHashLength) {
			if name, ok := byHash[string(hash)]; ok {
				base = append(base, name)
				delete(byHash, string(hash))
			}
		}
		if len(record) < namesPerRecord*nameHashLength {
			return base
		}
	}
}

// An ordering has the three sides of the order.
type ordering struct {
	comparison
	dir *directory

	inFiles, onServer sequence
	inBase            sequence // only conditions that have a file
	fileGone          sequence // conditions on the server whose files were deleted
}

// compareOrder compares the order of the conditions. all has the comparisons of the other objects.
func (m *merge) compareOrder(ctx context.Context, all []comparison) *ordering {
	o := &ordering{comparison: comparison{Key: Key{Kind: Order}, recorded: true}, dir: m.dir}
	for _, r := range m.server.conditions {
		o.onServer = append(o.onServer, r.Name)
	}
	for _, c := range all {
		switch {
		case c.Kind != Condition || c.server == "":
		case c.file != "":
			o.recorded = o.recorded && c.recorded
		case c.base != "":
			o.fileGone = append(o.fileGone, c.Name)
		}
	}

	o.inFiles = o.sortFiles(o.onServer)
	shared := o.onServer.within(o.inFiles)
	records := m.lock.Servers[m.server.id()].Objects
	if a := m.applied()[orderRecordKey(0).String()]; a != nil {
		applied := map[string]string{}
		for object, a := range m.applied() {
			applied[object] = a.Fingerprint
		}
		if m.checkout.knows(ctx, a) {
			records = applied
		} else if theirs := shared.recordedIn(applied); slices.Equal(theirs, shared.within(theirs)) {
			o.unseen = a
		}
	}
	o.inBase = o.inFiles.recordedIn(records)

	// Where the base lacks a condition, the files decide, unless the server's order may be somebody else's choice.
	base := o.inBase.within(shared)
	complete := len(base) == len(shared)
	o.file = fingerprint(o.inFiles.within(shared))
	o.server = fingerprint(shared)
	switch {
	case slices.Equal(base, shared.within(base)) && (complete || (o.recorded && o.unseen == nil)):
		o.base = o.server
	case slices.Equal(base, o.sortFiles(base).within(base)) && !slices.Equal(base, shared.within(base)):
		o.base = o.file
	}
	return o
}

// sortFiles returns the conditions that have a file. Those with a number come first. The others follow in the order of
// current, where a renamed condition has the place of its old name. The names of the files break ties.
func (o *ordering) sortFiles(current sequence) sequence {
	type rank struct {
		number, position int
		path             string
	}
	ranks := map[string]rank{}
	for key, f := range o.dir.files {
		if key.Kind != Condition {
			continue
		}
		if number, ok := o.dir.order[key.Name]; ok {
			ranks[key.Name] = rank{number, 0, f.path}
			continue
		}

		position := slices.Index(current, key.Name)
		if position < 0 {
			position = slices.IndexFunc(current, func(old string) bool { return o.replaces(key.Name, old) })
		}
		if position < 0 {
			position = len(current)
		}
		ranks[key.Name] = rank{math.MaxInt, position, f.path}
	}

	return slices.SortedFunc(maps.Keys(ranks), func(x, y string) int {
		a, b := ranks[x], ranks[y]
		return cmp.Or(cmp.Compare(a.number, b.number), cmp.Compare(a.position, b.position), cmp.Compare(a.path, b.path))
	})
}

// replaces reports whether a new condition may take the place of one whose file is gone. Without a number, it must look
// like a rename: it tests the same, or its file still has the old name.
func (o *ordering) replaces(name, old string) bool {
	if !slices.Contains(o.fileGone, old) || slices.Contains(o.onServer, name) {
		return false
	}
	if _, numbered := o.dir.order[name]; numbered {
		return true
	}

	key := Key{Condition, name}
	next := o.dir.objects[key].(conditions.Rule)
	previous := o.dir.server.objects[Key{Condition, old}].(conditions.Rule)
	return filepath.Base(o.dir.files[key].path) == fileNameOf(old)+".json" ||
		fingerprint(next.When) == fingerprint(previous.When)
}

// planOrder adds the change of the order to the plan, if the two sides differ.
func (p *Plan) planOrder() {
	o := p.order
	if o.file == o.server {
		return
	}

	change := newChange(o.Key, o.onServer.within(o.inFiles), o.inFiles.within(o.onServer))
	p.resolve(change, &o.comparison, o.server == o.base)
	p.Changes.insert(change)
}

// orderAfterApply returns the names of the server's conditions after the plan, and the records of the new base, if any.
func (p *Plan) orderAfterApply() (names sequence, records objects) {
	o := p.order
	changed := p.Changes.writes(Condition)
	inFiles := o.inFiles.within(slices.Concat(o.onServer, changed.names(Create)))

	names = o.onServer
	reordered := len(p.Changes.writes(Order)) > 0
	if reordered {
		names = names.arrangedLike(inFiles)
	}
	deleted := changed.names(Delete)
	names = slices.DeleteFunc(names.with(inFiles, o.replaces), func(n string) bool { return slices.Contains(deleted, n) })

	// A checkout that lacks another's order must not replace its record.
	behind := o.unseen != nil && o.file != o.server && !reordered
	if len(p.dir.order) > 0 && !behind && (reordered || !slices.Equal(inFiles, o.inBase.within(inFiles))) {
		records = inFiles.records()
	}
	return names, records
}

// pullOrder numbers the files so that they have the server's order, or keep an order that has not been applied yet. It
// returns the conditions whose existing files need a new number, and adds the change of the order, if there is one.
func (m *merge) pullOrder(o *ordering, changes *Changes) (renumbered sequence) {
	names := slices.DeleteFunc(slices.Clone(o.inFiles), func(name string) bool {
		_, numbered := m.dir.order[name]
		return !numbered && !slices.Contains(o.onServer, name) // it has no place yet
	})
	change := newChange(o.Key, o.inFiles.within(o.onServer), o.onServer.within(o.inFiles))
	if o.file != o.server {
		m.resolvePull(change, &o.comparison)
		changes.insert(change)
	}
	if change.Writes() {
		names = names.arrangedLike(o.onServer)
	}

	written := changes.writes(Condition)
	created := written.names(Create)
	deleted := written.names(Delete)
	names = slices.DeleteFunc(names, func(name string) bool { return slices.Contains(deleted, name) })
	names = names.with(o.onServer.within(slices.Concat(names, created)), func(_, _ string) bool { return false })

	// Files without numbers stay as they are while a new server would get the same order from them.
	implied := o.sortFiles(nil).within(names)
	if slices.Equal(implied, names) {
		return nil
	}
	for name, number := range renumber(names, m.dir.order) {
		m.dir.order[name] = number
		if !slices.Contains(created, name) {
			renumbered = append(renumbered, name)
		}
	}
	if len(renumbered) > 0 && o.file == o.server {
		changes.insert(newChange(o.Key, implied, names.within(implied)))
	}
	return renumbered
}
