package moderation

import (
	"fmt"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/assert"
)

// dump returns every key and value of the service's database.
func (w *world) dump() map[string]string {
	w.t.Helper()
	it, err := w.db.NewIter(nil)
	if err != nil {
		w.t.Fatal(err)
	}
	defer it.Close()

	all := map[string]string{}
	for ok := it.First(); ok; ok = it.Next() {
		all[string(it.Key())] = string(it.Value())
	}
	return all
}

// The built-in rules velocity and repeat write to their state on every call.
func TestCheckingADraftChangesNoStoredByte(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	var set []domain.Rule
	for _, b := range rules.Builtin() {
		if b.Name == "velocity" || b.Name == "repeat" {
			r := rule(b.Name, b.Module, string(b.Config))
			r.BeforeSending = true
			set = append(set, r)
		}
	}
	w.rules(set...)
	ann := w.author(0)
	const text = "The same long sentence about gardens, written over and over again."
	check := func(text string) []domain.DraftNote {
		w.n++
		draft := &domain.Comment{ID: domain.NewID(0, w.at, w.n), Post: domain.NewID(0, noon, 1), Author: ann, Text: text,
			Content: domain.Content{Rev: 1, CreatedAt: w.at}}
		meta := domain.Meta{ID: domain.NewCommandID(w.at, w.n), At: w.at, Fresh: true}
		notes, err := w.CheckDraft(t.Context(), domain.CheckDraft{Meta: meta, Comment: draft})
		if err != nil {
			t.Fatal(err)
		}
		return notes
	}

	before := w.dump()
	for i := range 100 {
		assert.Equal(t, "the notes about a repeated draft", check(text), nil)
		check(fmt.Sprint("Draft number ", i))
	}
	assert.Equal(t, "the database", w.dump(), before)
	assert.Equal(t, "the first comment", w.comment(ann, text).Status, domain.Approved)

	entries := &w.sys.Shard(Name, 0).Local().Stats.Entries
	for range 10 {
		committed := entries.Load()
		notes := check(text)
		assert.Equal(t, "the log entries", entries.Load(), committed)

		if d := w.comment(ann, text); d.Status != domain.Approved {
			assert.Contains(t, "the notes about a real repetition", fmt.Sprint(notes), d.Reason)
			return
		}
	}
	t.Error("no repetition was stopped")
}
