package query

import (
	"errors"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// ofWholeWords opens a DB of that format with a post and a comment, which a segment has under these words.
func ofWholeWords(t *testing.T, c domain.Comment, terms ...string) *Projection {
	t.Helper()
	db := openDB(t, vfs.NewMem())
	p := openOn(t, db)
	push(t, p, fromPosts, &domain.PostCreated{Post: thePost("title", content(1, 1, domain.Approved, 1))})
	push(t, p, fromComments, &domain.CommentCreated{Comment: c})
	at, index, b := placeOf(c.CreatedAt, c.ID), newMemIndex(words.V2), db.NewBatch()
	index.docs = []document{{at: at, post: postID, rev: 1}}
	for _, term := range terms {
		index.words[term] = &posting{docs: []uint32{0}}
	}
	_, err := index.write(b, 0)
	for _, kind := range []byte{kindAnswered, kindActive, kindLog} {
		err = errors.Join(err, b.DeleteRange([]byte{kind}, []byte{kind + 1}, nil))
	}
	err = errors.Join(err, p.Close(), b.Set(idKey(kindCounts, postID), at.append([]byte{1}), nil),
		b.Set(metaKey("format"), []byte{wholeWordsFormat}, nil), b.Commit(pebble.NoSync))
	if err != nil {
		t.Fatal(err)
	}
	if p, err = OpenOlder(db); err != nil {
		t.Fatal(err)
	}
	return p
}

// An index of format 4 has the terms of words.V2. Until the new index is built, it finds what it found before, in its
// segments and in comments that arrive later. The new index finds more.
func TestSearchAcrossFormats(t *testing.T) {
	const text = "کتاب ۱۴۰۳ ソフトウェアエンジニア C++ 🍕"
	db := openDB(t, vfs.NewMem())
	old := openOn(t, db, WithSegment(1), func(l *limits) { l.words = words.V2 })
	rebuilt := openOn(t, openDB(t, vfs.NewMem()), WithSegment(1))
	for _, p := range []*Projection{old, rebuilt} {
		push(t, p, fromPosts, &domain.PostCreated{Post: thePost(text, content(1, 1, domain.Approved, 1))})
	}
	if err := errors.Join(old.Close(), db.Set(metaKey("format"), []byte{activeFormat}, pebble.NoSync)); err != nil {
		t.Fatal(err)
	}
	old, err := OpenOlder(db)
	if err != nil || len(old.segments) == 0 {
		t.Fatalf("no segment was opened: %v", err)
	}
	defer old.Close()
	for i, p := range []*Projection{old, rebuilt} {
		c := theComment(text, "", content(1, 1, domain.Approved, 1))
		push(t, p, fromComments, &domain.CommentCreated{Comment: c})
		for query, hits := range map[string][2]int{
			"کتاب ۱۴۰۳": {2, 2}, "ソフトウェア": {2, 2}, "C++": {2, 2},
			"كتاب 1403": {0, 2}, "エンジニア": {0, 2}, "🍕": {0, 2}, "C#": {2, 0},
		} {
			if page, err := p.Search(t.Context(), query, domain.Page{}); err != nil || len(page.Hits) != hits[i] {
				t.Errorf("index %d, %s: %d hits, want %d: %v", i, query, len(page.Hits), hits[i], err)
			}
		}
	}
}

// TestIndexOfWholeWords: an old index finds what it found, until that is taken down, and says what it cannot find.
func TestIndexOfWholeWords(t *testing.T) {
	c := theComment("Größere Cities", "", content(1, 1, domain.Approved, 1))
	c.CreatedAt = began.Add(time.Second)
	p := ofWholeWords(t, c, "größere", "cities")
	shows := func(hits int, active time.Time) {
		t.Helper()
		for _, text := range []string{"Größere", "cities größere", "cit"} {
			if page, err := p.Search(t.Context(), text, domain.Page{}); err != nil || len(page.Hits) != hits {
				t.Errorf("%s: %d hits and not %d, %v", text, len(page.Hits), hits, err)
			}
		}
		page, err := p.Feed(t.Context(), domain.Viewer{}, domain.Page{Active: true})
		if err != nil || len(page.Posts) != 1 || !page.Posts[0].ActiveAt.Equal(active) {
			t.Errorf("by activity: %+v, %v", page, err)
		}
	}
	shows(1, c.CreatedAt)
	push(t, p, fromComments, judged(1, 2, domain.Rejected))
	shows(0, began)
	for _, f := range []domain.SearchFilter{{Text: "cities", Status: domain.Held}, {Author: bob.ID}} {
		_, err := p.Find(t.Context(), domain.Viewer{Moderates: true}, f, domain.Page{})
		if domain.KindOf(err) != domain.Unavailable {
			t.Errorf("%+v: %v", f, err)
		}
	}
}
