package query

import (
	"reflect"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/fields"
)

// Totals from before there were tickets about rules read as having none.
func TestOldTotals(t *testing.T) {
	var now, got totals
	n := uint64(0)
	now.fields(func(v *uint64) { n++; *v = n })
	whole := now.append(nil)
	if err := got.decode(whole); err != nil || got != now {
		t.Errorf("%v: %+v, want %+v", err, got, now)
	}
	now.open[domain.TicketRule] = 0
	now.listed = topicCounts{}
	if err := got.decode(whole[:len(whole)-3]); err != nil || got != now {
		t.Errorf("old: %v: %+v, want %+v", err, got, now)
	}
	if err := got.decode(whole[:len(whole)-4]); err == nil {
		t.Error("what is too short was read")
	}
}

// A comment is read as it was written, whatever it has.
func TestCommentCodec(t *testing.T) {
	full := theComment("text", "shown", content(3, 4, domain.Held, 2))
	full.Parent, full.Answers, full.Reason, full.Locale, full.EditedAt, full.ReviewedAt = postID, ann.ID, "why",
		"pt-BR", began, began
	bare := theComment("text", "", content(1, 1, domain.Pending, 0))
	locale := bare
	locale.Locale = "de"
	for _, want := range []domain.Comment{full, bare, locale} {
		b := appendComment(nil, &want)
		if got, err := decodeComment(want.Post, want.ID, b); err != nil || got != want {
			t.Errorf("%v\n%+v, want\n%+v", err, got, want)
		}
		if _, err := decodeComment(want.Post, want.ID, b[:len(b)-1]); err == nil {
			t.Errorf("a value that is too short was read: %+v", want)
		}
	}
}

// Every field of a post and a comment is in feeds again, also one that the domain gets tomorrow: a
// comment's are written by hand.
func TestEveryFieldIsKept(t *testing.T) {
	comment := fields.Filled[domain.Comment]()
	// the codec says why it leaves them out
	comment.Told, comment.ShownTold, comment.Roles, comment.Written = time.Time{}, time.Time{}, 0, 0
	comment.Liked = false        // depends on the viewer
	comment.Inaccessible = false // likewise
	comment.ImportUndone = false // only imports need it, and they ask the comments service
	comment.Baseline = nil       // likewise
	comment.Page = nil           // staff pages and exports ask the comments service
	comment.Amendment.Tags = ""  // comments have none
	keepStored(&comment.Author, &comment.Amendment.By)
	got, err := decodeComment(comment.Post, comment.ID, appendComment(nil, &comment))
	if err != nil {
		t.Fatal(err)
	}
	compareFields(t, reflect.ValueOf(got), reflect.ValueOf(comment))

	post := fields.Filled[domain.Post]()
	post.Liked, post.Inaccessible = false, false
	keepStored(&post.Author, &post.Amendment.By)
	var again domain.Post
	if err := wire.Unmarshal(wire.Marshal(&post), &again); err != nil {
		t.Fatal(err)
	}
	compareFields(t, reflect.ValueOf(again), reflect.ValueOf(post))
}

// keepStored clears the fields that are looked up when an author is read.
func keepStored(authors ...*domain.Author) {
	for _, a := range authors {
		*a = domain.Author{ID: a.ID, Name: a.Name}
	}
}

// compareFields names the fields in which two structs differ.
func compareFields(t *testing.T, got, want reflect.Value) {
	t.Helper()
	for i := range want.NumField() {
		f := want.Type().Field(i)
		if f.Anonymous {
			compareFields(t, got.Field(i), want.Field(i))
		} else if g, w := got.Field(i).Interface(), want.Field(i).Interface(); !reflect.DeepEqual(g, w) {
			t.Errorf("%s is lost: %v, want %v", f.Name, g, w)
		}
	}
}
