package node

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/comments"
	"ticketing/actors/hooks"
	"ticketing/actors/moderation"
	"ticketing/actors/tickets"
	"ticketing/domain"
	"ticketing/node/backup"
)

// A database read gets slower as the data grows, so no service may need one for each new comment of a known author.
func TestNewCommentsDoNotReadTheDatabase(t *testing.T) {
	const perRound = 300
	w, r := newBackupFixture(t, openShards(t, vfs.NewMem(), 2)), rand.New(rand.NewPCG(2, 3))
	awaitRecallIndex(t, w.Node)
	type reads struct{ lookups, scans, entries uint64 }
	round := func() map[string]reads {
		for i := range perRound {
			m, post := meta(r), w.posts[r.IntN(len(w.posts))]
			author := domain.NewID(domain.Slot(i%6*200), time.Unix(1e9, 0), 1) // too old to be part of a raid
			_, err := w.Services().Comments.CreateComment(t.Context(), domain.CreateComment{Meta: m, Post: post,
				ID: domain.NewID(post.Slot(), m.At, r.Uint64()), Author: domain.Author{ID: author, Name: "Ann"},
				Text:  fmt.Sprint("Subscribe to my channel http://x.example/", r.Uint32()),
				Known: &domain.PostRef{ID: post, Status: domain.Approved, Shown: true}})
			if err != nil {
				t.Fatal(err)
			}
		}
		if err := w.deliverAll(t.Context(), func(backup.Progress) {}); err != nil {
			t.Fatal(err)
		}
		all := map[string]reads{}
		for _, service := range []string{comments.Name, moderation.Name, tickets.Name, hooks.Name, domain.ServiceAudit} {
			for _, sh := range w.sys.Shards(service) {
				s, sum := &sh.Local().Stats, all[service]
				all[service] = reads{sum.lookups + s.Lookups.Load(), sum.scans + s.Scans.Load(),
					sum.entries + s.Entries.Load()}
			}
		}
		return all
	}
	// Work that runs once after a start can fall into a round, but a read for each comment shows in all of them.
	var excess []string
	for before, tries := round(), 3; tries > 0; tries-- {
		after := round()
		excess = nil
		for service, now := range after {
			was, allowed := before[service], uint64(perRound/5) // for periodic work
			lookups, scans := now.lookups-was.lookups, now.scans-was.scans
			if service == moderation.Name { // once per entry, the statistics check that the previous one was committed
				lookups -= min(lookups, now.entries-was.entries)
			}
			if lookups > allowed || scans > allowed {
				excess = append(excess, fmt.Sprintf("%s: %d lookups and %d scans", service, lookups, scans))
			}
		}
		if before = after; excess == nil {
			break
		}
	}
	if excess != nil {
		t.Errorf("for %d comments: %v", perRound, excess)
	}
	if err := w.caughtUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	held, err := w.Services().Query.Tickets(t.Context(), domain.TicketFilter{}, domain.Page{Limit: 100})
	if err != nil || held.Next == "" {
		t.Errorf("only %d comments were held, so this proves little: %v", len(held.Tickets), err)
	}
}

// A new item needs one scan, which finds that it is new. Its first revision is no edit, whether it is 0 or 1.
func TestNewStoredItemsNeedOneScan(t *testing.T) {
	const items = 400
	n, r := openShards(t, vfs.NewMem(), 2), rand.New(rand.NewPCG(2, 4))
	awaitRecallIndex(t, n)
	reads := func(service string) (lookups, scans uint64) {
		for _, sh := range n.sys.Shards(service) {
			lookups, scans = lookups+sh.Local().Stats.Lookups.Load(), scans+sh.Local().Stats.Scans.Load()
		}
		return lookups, scans
	}
	var excess error
	for round := range 4 { // work that runs once after a start can fall into a round
		moderationScans := func() uint64 { _, scans := reads(moderation.Name); return scans }
		otherLookups := func() uint64 { a, _ := reads(tickets.Name); b, _ := reads(comments.Name); return a + b }
		scans, lookups := moderationScans(), otherLookups()
		texts := make([]domain.JudgeText, items)
		for i := range texts {
			texts[i] = domain.JudgeText{Keep: true, Rev: 1, Text: domain.OutsideText{Space: "game", Key: fmt.Sprint(round, i),
				Writer: fmt.Sprint(i), Text: "Good game."}}
		}
		if _, err := n.Services().Moderation.Judge(t.Context(), meta(r), texts); err != nil {
			t.Fatal(err)
		}
		if err := n.WaitIdle(t.Context()); err != nil {
			t.Fatal(err)
		}
		if scans, lookups = moderationScans()-scans, otherLookups()-lookups; scans < items*5/4 && lookups < items/4 {
			return
		}
		excess = fmt.Errorf("%d items took %d scans, and %d lookups in other services", items, scans, lookups)
	}
	t.Error(excess)
}
