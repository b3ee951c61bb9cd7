package model

import (
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/shortrun"
)

// playScript runs a sequence of named actions, to reach a state that is rare in random sequences.
func playScript(t *testing.T, script []string, end []uint64, reached func(*world) bool) {
	t.Parallel()
	var seeds []uint64
	for i := range script {
		seeds = append(seeds, mix(uint64(i))>>40)
	}
	f := attempt(t, func(w *world) {
		w.sample, w.script = 50, script
		if w.play(append(seeds, end...)); !reached(w) {
			t.Error("the sequence no longer reaches its state, so it needs other steps")
		}
	})
	if f != nil {
		t.Errorf("The check %q failed.\n\n%s", f.check, f.detail)
	}
}

func TestImageSequence(t *testing.T) {
	shortrun.Skip(t, "plays a long sequence")
	const post, blockIt = "post an image", "block an image"
	script := slices.Repeat([]string{post, post, post, "review held content", post, blockIt, post, post,
		"undo a bulk action", post, "edit images", "upload an image", "set a picture", "delete"}, 2)
	playScript(t, append(script, blockIt, "delete an account"), []uint64{aDay}, func(w *world) bool {
		return slices.ContainsFunc(w.blocks, func(b block) bool { return b.done })
	})
}

func TestLockedMergeSequence(t *testing.T) {
	shortrun.Skip(t, "plays a long sequence")
	repeat := func(action string, n int) []string { return slices.Repeat([]string{action}, n) }
	script := slices.Concat(repeat("post", 7), repeat("comment", 12), repeat("merge", 8), repeat("lock", 3))
	playScript(t, script, nil, func(w *world) bool {
		return slices.ContainsFunc(w.items, func(it *item) bool { return it.mergedComment() && w.locked(it) })
	})
}

func TestStoryFromPostToDeletion(t *testing.T) {
	playScript(t, []string{"post", "post", "comment", "comment", "delete"}, nil, func(w *world) bool {
		return slices.ContainsFunc(w.items, func(it *item) bool { return it.deleted })
	})
}

func TestExternalContentSequence(t *testing.T) {
	shortrun.Skip(t, "plays a long sequence")
	const store, erase = "store external content", "erase external content"
	script := slices.Concat(slices.Repeat([]string{store}, 7), slices.Repeat([]string{erase}, 10))
	playScript(t, script, nil, func(w *world) bool {
		log := strings.Join(w.log, "\n") // the final export and import clears w.external
		return strings.Contains(log, "=partner-") && strings.Contains(log, "=player-")
	})
}

func TestSampleSequence(t *testing.T) {
	write := []string{"post", "post", "comment", "comment", "comment"}
	script := slices.Concat(write, []string{"try thresholds"}, write, slices.Repeat([]string{"delete"}, 8))
	playScript(t, script, []uint64{aDay}, func(w *world) bool {
		return slices.ContainsFunc(w.items, func(it *item) bool { return it.deleted })
	})
}

func TestBulkSelectionSequence(t *testing.T) {
	shortrun.Skip(t, "plays a long sequence")
	const undo = "undo a bulk action"
	script := append(slices.Repeat([]string{"post", "comment", "comment"}, 5),
		"spare one result", undo, "ban by one result", undo)
	playScript(t, script, nil, func(w *world) bool {
		log := strings.Join(w.log, "\n") // the final export and import clears w.bulks
		return strings.Count(log, "bans: true") == 2 && strings.Count(log, "undoes the bulk action") == 2
	})
}

func TestNoticeSequence(t *testing.T) {
	shortrun.Skip(t, "plays a long sequence")
	const send = "send a legal notice"
	script := slices.Concat(slices.Repeat([]string{"post", "comment"}, 4), slices.Repeat([]string{send, send, "report",
		"decide a ticket", "undo a decision", "remove", "delete", "sanction", "post"}, 2), []string{"delete an account"})
	playScript(t, script, nil, func(w *world) bool {
		return strings.Count(strings.Join(w.log, "\n"),
			"sends a notice") == 4
	})
}

func TestEffectsSequence(t *testing.T) {
	shortrun.Skip(t, "plays a long sequence")
	const trigger, label = "trigger effects", "label an author"
	script := []string{trigger, label, trigger, label, trigger, label, label, "store external content",
		"review held content", "remove a label", "erase external content", "delete an account"}
	playScript(t, script, nil, func(w *world) bool { return slices.ContainsFunc(w.labels, (*authorLabel).inForce) })
}
