package shard

import (
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// The filter passes every event that an erasure changes, and not those about other content.
func FuzzErasureFilter(f *testing.F) {
	for _, key := range []string{"1", "\x08a\x08", "ü", strings.Repeat("k", 24), strings.Repeat("k", 200)} {
		f.Add(key, "Good game.")
		f.Add(key, "\x08\x78\xff\x08")
	}
	f.Fuzz(func(t *testing.T, key, text string) {
		erased := domain.OutsideText{Space: "game", Key: key, Writer: "kim", Text: strings.ToValidUTF8(text, "x")}
		if erased.Validate() != nil {
			return
		}
		item, author := erased.Erasure(), (&domain.OutsideText{Space: "game", Writer: "kim"}).Erasure()
		author.Subjects = []domain.ID{domain.ScopedItemID(item.Item, item.Author)}
		reply := domain.OutsideText{Space: "game", Key: "r", Writer: "ada", Text: erased.Text, ParentKey: key}
		other := domain.OutsideText{Space: "game", Key: "o", Writer: "ada", Text: "Hello.", ParentKey: "other " + key}
		elsewhere := (&domain.OutsideText{Space: "forum", Writer: "bo"}).Erasure()
		for _, es := range []domain.Erasures{{item}, {elsewhere, author}} {
			filter := newErasureFilter(es)
			for about, want := range map[domain.OutsideText]bool{erased: true, reply: true, other: false} {
				event := &domain.Moderated{Text: &about,
					Decision: domain.Decision{Author: about.Author().ID, Subject: about.ItemID()}}
				if passes := filter.passes(wire.Marshal(event)); passes != want || event.Redact(es) != want {
					t.Errorf("%+v passes: %v, want %v", about, passes, want)
				}
			}
		}
	})
}
