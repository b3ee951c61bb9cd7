package moderation

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/test/testutil/hosttest"
)

// A hold is announced unless a moderator was faster, and the search for such a decision is skipped only where it is
// certain that there is none.
func TestEarlyDecisions(t *testing.T) {
	const present, format5, recovered = 1, 0, 7 // epochs of the comment's event
	for _, tc := range []struct {
		name            string
		epoch           uint64
		decided         time.Duration // time of the comment that a moderator decides about, relative to this one
		unmarked        bool          // as if release 916abab had stored the moderator's decision
		announced, scan bool
	}{
		{"an older comment was decided early", present, -time.Millisecond, false, true, false},
		{"a newer comment was decided early", present, time.Millisecond, false, true, true},
		{"this comment was decided early", present, 0, false, false, true},
		{"decided early before the upgrade", format5, 0, true, false, true},
		{"accepted before the upgrade", format5, -time.Millisecond, true, true, true},
		{"accepted before a recovery", recovered, -time.Millisecond, false, true, true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			const opUnmark = 99
			var ann domain.Author
			w := newWorldWith(t, shard.Command(opUnmark, func(tx *shard.Tx, _ *rest) (bool, error) {
				tx.Delete(earlyKey(ann.ID))
				return true, nil
			}), hosttest.HoldAll)
			w.rules(rule("hold", hosttest.HoldAll, ""))
			ann = w.author(0)
			id, early := domain.NewID(0, w.at, 1), domain.NewID(0, w.at.Add(tc.decided), 1)
			w.emit("tickets", &domain.TicketDecided{Ticket: domain.Ticket{ID: early, Kind: domain.TicketReport,
				Item: domain.KindComment, Subject: early, Rev: 1, Author: ann.ID, ClosedAt: w.at,
				DecidedBy: domain.NewID(3, noon, 3), Outcome: domain.OutcomeApprove}})
			w.last(ann.ID, early, 1)
			if tc.unmarked {
				if _, _, err := system.Command[bool](t.Context(), w.sys, Name, 0, opUnmark, &rest{}); err != nil {
					t.Fatal(err)
				}
			}
			actor := w.sys.Shard(Name, 0).Local()
			before, scans := actor.Feed().Head(), actor.Stats.Scans.Load()
			w.emit("comments", &domain.CommentCreated{Epoch: tc.epoch, Comment: domain.Comment{ID: id, Author: ann,
				Text: "Well.", Content: domain.Content{Rev: 1, CreatedAt: w.at}}})
			eventually(t, "the comment is evaluated", func() bool {
				done, _ := actor.Delivered(t.Context())
				return done
			})
			if _, err := w.SpacesMark(t.Context(), 0); err != nil { // answered after the entry is counted and published
				t.Fatal(err)
			}
			evs, _, err := actor.Feed().Poll(t.Context(), shard.Consumer{Service: "test"}, before, before.Seq, 0)
			scanned := actor.Stats.Scans.Load() > scans
			if err != nil || (len(evs) == 1) != tc.announced || scanned != tc.scan {
				t.Fatalf("%d events, scanned: %t, %v", len(evs), scanned, err)
			}
			if tc.announced && evs[0].Data.(*domain.Moderated).First == tc.scan {
				t.Errorf("First is %t", tc.scan)
			}
		})
	}
}
