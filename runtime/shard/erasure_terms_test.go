package shard

import (
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// An event that an erasure changes has one of the erasure's terms, and its texts add no terms.
func FuzzRecordTerms(f *testing.F) {
	for _, key := range []string{"1", "\x08a\x08", "ü", strings.Repeat("k", 24), strings.Repeat("k", 200)} {
		f.Add(key, "Good game.")
		f.Add(key, strings.Repeat("Long. ", 50))
		f.Add(key, "P\x00\x01"+zeroTime+"12345678 ¡\x01aa\x02ab\x08ac")
	}
	f.Fuzz(func(t *testing.T, key, text string) {
		recordTerms([]byte(text), false) // anything can be read
		erased := domain.OutsideText{Space: "game", Key: key, Writer: "kim", Text: text}
		if key == "" {
			return
		}
		item, author := erased.Erasure(), (&domain.OutsideText{Space: "game", Writer: "kim"}).Erasure()
		author.Subjects = []domain.ID{item.Item, domain.ScopedItemID(item.Item, item.Author)}
		reply := domain.OutsideText{Space: "game", Key: "r" + key, Title: text, Text: text, Link: text, Writer: "ada",
			Name: text, ParentKey: key, ParentText: text}
		for about, terms := range map[domain.OutsideText]int{erased: 2, reply: 3} {
			by := about.Author().ID
			got := recordTerms(wire.Marshal(&domain.Moderated{Text: &about,
				Decision: domain.Decision{Author: by, Subject: domain.ScopedItemID(about.ItemID(), by), Reason: text}}), false)
			if len(got) != terms {
				t.Errorf("%+v has the terms %x, want %d", about, got, terms)
			}
			for _, e := range []domain.Erasure{item, author} {
				if !slices.ContainsFunc(erasureTerms(domain.Erasures{e}), func(t term) bool { return slices.Contains(got, t) }) {
					t.Errorf("%+v is not found by %+v", about, e)
				}
			}
		}
	})
}

func TestRecordTerms(t *testing.T) {
	kim := (&domain.OutsideText{Space: "game", Writer: "kim"}).Author().ID
	account := domain.NewID(7, time.Unix(1e9, 0), 0x0123456789abcdef)
	for name, tc := range map[string]struct {
		value any
		want  []term
	}{
		"a comment's decision": {&domain.Decision{Author: account, Subject: account, Reason: "Spam."}, nil},
		"zero IDs and digests": {[]any{domain.ID{}, domain.Digest{}, account}, nil},
		"a reporter":           {&domain.Ticket{Reporters: []domain.ID{account, kim, kim}}, []term{termOf(kim)}},
		"an ID within a key":   {KeyOf('d', account, kim[:], account[:]), []term{termOf(kim)}},
	} {
		if got := recordTerms(wire.Marshal(tc.value), false); !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %x, want %x", name, got, tc.want)
		}
	}
}

// Without an item's unscoped ID, its quotes can only be found by a scan.
func TestErasureWithAnUnknownItemHasNoTerms(t *testing.T) {
	known := domain.OutsideText{Space: "game", Key: "1", Writer: "kim"}
	unknown := domain.OutsideText{Space: "game", Key: "2", Writer: "kim"}
	kim := known.Author().ID
	author := domain.Erasure{Space: "game", Author: kim, Subjects: []domain.ID{known.ItemID(),
		domain.ScopedItemID(known.ItemID(), kim), domain.ScopedItemID(unknown.ItemID(), kim)}}
	if terms := erasureTerms(domain.Erasures{known.Erasure(), author}); terms != nil {
		t.Errorf("got the terms %x", terms)
	}
}

// BenchmarkRecordTermsOfComment measures what the erasure index adds to each record about a comment.
func BenchmarkRecordTermsOfComment(b *testing.B) {
	id := domain.NewID(7, time.Unix(1e9, 0), 0x0123456789abcdef)
	encoded := wire.Marshal(&domain.TicketOpened{Ticket: domain.Ticket{ID: id, Subject: id, Author: id, Post: id,
		Kind: domain.TicketHeld, Text: strings.Repeat("It has a link. ", 5), CreatedAt: id.Time()}})
	for b.Loop() {
		recordTerms(encoded, false)
	}
}
