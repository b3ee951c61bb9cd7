package node

import (
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/shortrun"
)

// spammerTexts returns n stored items of one external author. Most are held, because they exceed the rate limit.
func spammerTexts(from, n int) []domain.JudgeText {
	texts := make([]domain.JudgeText, n)
	for i := range texts {
		texts[i] = domain.JudgeText{Keep: true, Rev: 1,
			Text: domain.OutsideText{Key: fmt.Sprint(from + i), Text: fmt.Sprint("Offer number ", from+i),
				Writer: "sid"}}
	}
	return texts
}

// actions counts the verdicts about some texts. Stored ones return their current decision.
func (f *forum) actions(texts []domain.JudgeText) string {
	f.t.Helper()
	var verdicts []domain.Verdict
	eventually(f.t, "the texts have verdicts", func() bool {
		verdicts, _ = f.moderation.Judge(f.t.Context(), domain.Meta{}, texts)
		return verdicts != nil
	})
	counts := map[string]int{}
	for _, v := range verdicts {
		counts[v.Action.String()]++
	}
	return fmt.Sprint(counts)
}

func (f *forum) impose(s domain.Sanction) domain.Sanction {
	f.t.Helper()
	s.ID, s.By, s.Reason = domain.NewID(s.Author.Slot(), time.Now(), f.random.Uint64()), f.posts[1], "Spam."
	s, err := f.Services().Sanctions.ApplySanction(f.t.Context(), domain.ApplySanction{Meta: meta(f.random),
		Sanction: s})
	f.check(err)
	return s
}

func (f *forum) banSpammer() domain.Sanction {
	return f.impose(domain.Sanction{Kind: domain.SanctionBan, Author: spammerTexts(0, 1)[0].Text.Author().ID,
		External: true, ExternalID: "sid", Removal: domain.ContentRemoval{State: domain.ContentRemoving}})
}

func (f *forum) undoBan(id domain.ID) {
	f.t.Helper()
	f.check(second(f.Services().Sanctions.LiftSanction(f.t.Context(),
		domain.LiftSanction{Meta: meta(f.random), ID: id, By: f.posts[1], Restore: true})))
}

func (f *forum) awaitRemoval(id domain.ID, state domain.ContentRemovalState) (r domain.ContentRemoval) {
	f.t.Helper()
	eventually(f.t, "the content is "+state.String(), func() bool {
		s, _ := f.Services().Sanctions.Sanction(f.t.Context(), id)
		r = s.Removal
		return r.State == state
	})
	return r
}

func (f *forum) openTicketCount() (n int) {
	filter := domain.TicketFilter{State: domain.TicketOpen}
	for page, more := (domain.Page{Limit: domain.MaxLimit}), true; more; more = page.After != "" {
		found, err := f.readModel.Tickets(f.t.Context(), filter, page)
		f.check(err)
		n, page.After = n+len(found.Tickets), found.Next
	}
	return n
}

func TestBanSurvivesResharding(t *testing.T) {
	shortrun.Skip(t, "restores a backup with another shard count")
	t.Parallel()
	const items = 300
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	texts := spammerTexts(0, items)
	before := f.actions(texts)
	f.expect(domain.Approved)
	held := f.openTicketCount()
	ban := f.banSpammer()

	f.reshard(2) // probably while content is being removed
	removal := f.awaitRemoval(ban.ID, domain.ContentRemoved)
	f.expect(domain.Approved)
	active, err := f.readModel.ActiveSanctions(t.Context(), domain.SanctionFilter{At: time.Now()}, domain.Page{})
	f.check(err)
	if now := f.actions(spammerTexts(0, items+1)); now != "map[reject:301]" || removal.Removed != items ||
		f.openTicketCount() != 0 || len(active.Sanctions) != 1 {
		t.Errorf("verdicts %s, %+v, %d open tickets, active %+v", now, removal, f.openTicketCount(), active)
	}
	if cases := f.evidenceCases(ban.Author.Slot()); len(cases) != items {
		t.Errorf("backtests see %d items, want %d", len(cases), items)
	}

	f.reshard(8)
	f.undoBan(ban.ID)
	f.awaitRemoval(ban.ID, domain.ContentRestored)
	f.expect(domain.Approved)
	if now := f.actions(texts); now != before || f.openTicketCount() != held || held < 100 {
		t.Errorf("verdicts %s, want %s; %d open tickets, want %d", now, before, f.openTicketCount(), held)
	}
}

// evidenceCases returns the external items in a slot that a backtest would read, if no moderator has labeled them.
func (f *forum) evidenceCases(slot domain.Slot) (ids []domain.ID) {
	for q, more := (moderation.Query{Slot: slot}), true; more; more = !q.After.IsZero() {
		page, err := f.moderation.Evidence(f.t.Context(), q)
		f.check(err)
		for _, c := range page.Cases {
			if c.Was.Kind == domain.KindText && !c.Human {
				ids = append(ids, c.Was.Subject)
			}
		}
		q.After = page.Next
	}
	return ids
}

// A comment that was accepted before its author's mute is still rejected.
func TestModerationRejectsWhatAGatewayLetThrough(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 1))
	c := f.draft("A fine thought")
	f.impose(domain.Sanction{Kind: domain.SanctionMute, Author: c.Author.ID, ServerWide: true})
	if f.expect(domain.Rejected, f.send(c)); f.stored(c.ID).Reason != "You are muted. Reason: Spam." {
		t.Errorf("the reason is %q", f.stored(c.ID).Reason)
	}
}

func TestSuspensionBecomesABanAfterTheUpgrade(t *testing.T) {
	t.Parallel()
	b, fs := &bench{T: t}, vfs.NewMem()
	n := openWithUserHandler(t, fs, func(*shard.Tx, *domain.User) {}) // before format 6, moderation had no bans
	user, until := signUpJohns(t, []*Node{n}, 1)[0].ID, time.Now().Add(time.Hour).Truncate(time.Millisecond)
	b.must(second(n.users.Suspend(t.Context(), domain.Suspend{By: ruleOperator, User: user, Until: until,
		Reason: "Spam."})))
	waitIdle(t, n)
	if all, err := n.Services().Sanctions.SanctionsOf(t.Context(), user); err != nil || len(all) > 0 {
		t.Fatalf("the old data has the sanctions %+v, %v", all, err)
	}
	closeNode(t, n)

	n = openShards(t, fs, 2)
	eventually(t, "the suspension is a ban", func() bool {
		all, _ := n.readModel.AccountSanctions(t.Context(), user, time.Now())
		return len(all) == 1 && all[0].Suspends() && all[0].Until.Equal(until) && all[0].Reason == "Spam."
	})
}
