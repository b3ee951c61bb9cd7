package node

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
)

const (
	raidText = "Everyone knows that the old committee closed the voting thread early last night"
	heldLink = " bit.ly/abc" // the built-in rules hold it
)

// raidCopy returns raidText with one word changed.
func raidCopy(i int) string {
	words := strings.Fields(raidText)
	words[i%len(words)] = fmt.Sprint("word", i)
	return strings.Join(words, " ")
}

// A raidedForum writes comments as authors that it makes up, and reviews raids.
type raidedForum struct {
	*forum
	moderator domain.Principal
}

func newRaidedForum(t *testing.T, n *Node) *raidedForum {
	f := &raidedForum{forum: newForum(t, n)}
	f.moderator = domain.Principal{ID: f.posts[1], Name: "Mod", Roles: domain.RoleUser | domain.RoleModerator}
	return f
}

func (f *raidedForum) author(age time.Duration) domain.Author {
	slot := domain.Slot(f.random.IntN(domain.Slots))
	return domain.Author{ID: domain.NewID(slot, time.Now().Add(-age), f.random.Uint64()), Name: "Newcomer"}
}

// draft returns a comment by a new account.
func (f *raidedForum) draft(text string) domain.CreateComment {
	m := meta(f.random)
	return domain.CreateComment{Meta: m, ID: domain.NewID(f.thread.Slot(), m.At, f.random.Uint64()), Post: f.thread,
		Known:  &domain.PostRef{ID: f.thread, Rev: 1, Moved: 2, Status: domain.Approved, Shown: true},
		Author: f.author(time.Minute), Text: text}
}

// send writes a comment, and waits for its first decision.
func (f *raidedForum) send(c domain.CreateComment) domain.ID {
	f.t.Helper()
	_, err := f.Services().Comments.CreateComment(f.t.Context(), c)
	f.check(err)
	waitIdle(f.t, f.Node)
	if f.stored(c.ID).Status == domain.Pending {
		f.t.Fatal("the comment is still pending")
	}
	return c.ID
}

// copies writes the copies from..to-1, one after another.
func (f *raidedForum) copies(from, to int) (ids []domain.ID) {
	f.t.Helper()
	for i := from; i < to; i++ {
		ids = append(ids, f.send(f.draft(raidCopy(i))))
	}
	return ids
}

// expect checks the status of some comments, once the node is idle.
func (f *raidedForum) expect(want domain.Status, ids ...domain.ID) {
	f.t.Helper()
	waitIdle(f.t, f.Node)
	for i, id := range ids {
		if c := f.stored(id); c.Status != want || c.Visible() != (want == domain.Approved) {
			f.t.Fatalf("comment %d is %v (%s), want %v", i, c.Status, c.Reason, want)
		}
	}
}

func (f *raidedForum) openTickets() []domain.Ticket {
	f.t.Helper()
	page, err := f.readModel.Tickets(f.t.Context(), domain.TicketFilter{State: domain.TicketOpen},
		domain.Page{Limit: 100})
	f.check(err)
	return page.Tickets
}

// onlyRaid returns the only open ticket, which must be a raid with the given number of copies.
func (f *raidedForum) onlyRaid(copies int) domain.Ticket {
	f.t.Helper()
	open := f.openTickets()
	if len(open) != 1 || open[0].Raid == nil || int(open[0].Raid.Copies) != copies {
		f.t.Fatalf("want one raid of %d copies, have %d tickets: %+v", copies, len(open), open)
	}
	return open[0]
}

func (f *raidedForum) decide(by domain.Principal, ticket domain.ID, outcome string) error {
	_, err := f.Services().Tickets.DecideTicket(f.t.Context(), domain.DecideTicket{Meta: meta(f.random), By: by,
		ID: ticket, Outcome: outcome, IfMatch: domain.AnyMatch})
	return err
}

func (f *raidedForum) undo(ticket domain.ID) {
	f.t.Helper()
	_, err := f.Services().Tickets.UndoTicket(f.t.Context(), domain.UndoTicket{Meta: meta(f.random), By: f.moderator,
		ID: ticket})
	f.check(err)
}

func (f *raidedForum) remove(by domain.Principal, id domain.ID) domain.CommentChange {
	f.t.Helper()
	change, err := f.Services().Comments.DeleteComment(f.t.Context(), domain.DeleteItem{Meta: meta(f.random), By: by,
		ID: id, IfMatch: domain.AnyMatch})
	f.check(err)
	return change
}

func (f *raidedForum) edit(id domain.ID, text string) {
	f.t.Helper()
	_, err := f.Services().Comments.EditComment(f.t.Context(), domain.EditComment{Meta: meta(f.random),
		By: f.writerOf(id), ID: id, Text: text, IfMatch: domain.AnyMatch})
	f.check(err)
}

func (f *raidedForum) writerOf(id domain.ID) domain.Principal {
	return domain.Principal{ID: f.stored(id).Author.ID, Roles: domain.RoleUser}
}

func (f *raidedForum) changeSite(c domain.ChangeSite) error {
	c.By, c.IfMatch = cmp.Or(c.By, rollout.System), domain.AnyMatch
	_, err := f.site.ChangeSite(f.t.Context(), c)
	return err
}

func TestRaidIsOneTicketWithOneDecisionAndOneUndo(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	ids := f.copies(0, 2)
	f.expect(domain.Approved, ids...)
	ids = append(ids, f.send(f.draft(raidCopy(2)+heldLink)))
	if f.expect(domain.Held, ids[2]); len(f.openTickets()) != 1 {
		t.Fatal("the held copy has no ticket of its own")
	}
	ids = append(ids, f.copies(3, 30)...)
	f.expect(domain.Held, ids...)
	raid := f.onlyRaid(30)
	for i, d := range f.decisions(ids...) {
		seen, err := f.moderation.Seen(t.Context(), d.ID)
		f.check(err)
		replay, err := f.moderation.Replay(t.Context(), d.ID)
		f.check(err)
		similar := int(seen.EnsureSignals().SimilarAuthors)
		if !replay.Same || similar > i || similar < i-1 || d.Late() != (i < 3) {
			t.Errorf("copy %d: %d similar authors, pulled back: %v, same replay: %v", i, similar, d.Late(), replay.Same)
		}
	}

	f.check(f.decide(f.moderator, raid.ID, domain.OutcomeReject))
	ids = append(ids, f.copies(30, 32)...)
	if f.expect(domain.Rejected, ids...); len(f.openTickets()) > 0 {
		t.Error("later copies of a rejected raid opened a ticket")
	}
	f.undo(raid.ID)
	f.expect(domain.Held, ids...)
	f.onlyRaid(32)

	f.check(f.decide(f.moderator, raid.ID, domain.OutcomeApprove))
	ids = append(ids, f.copies(32, 33)...)
	if f.expect(domain.Approved, ids...); !f.stored(ids[32]).ReviewedAt.IsZero() {
		t.Error("a later copy of an approved raid was held first")
	}
	ids = append(ids, f.send(f.draft(raidCopy(33)+heldLink)))
	if f.expect(domain.Held, ids[33]); len(f.openTickets()) != 1 || f.openTickets()[0].Subject != ids[33] {
		t.Error("the approval overrode the rules for a copy that the moderator has not seen")
	}
	f.undo(raid.ID)
	f.expect(domain.Held, ids...)
	f.onlyRaid(34)
}

func TestRaidRespectsModeratorsEditsAndDeletions(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	approved := f.send(f.draft(raidCopy(0) + heldLink))
	f.review(approved, domain.OutcomeApprove, domain.Approved)
	rejected := f.send(f.draft(raidCopy(1) + ". Subscribe to my channel, earn money: videos.example/1"))
	shown := f.copies(2, 3)[0]
	f.edit(shown, "Something else"+heldLink) // the first revision stays public while this one waits
	f.expect(domain.Rejected, rejected)
	ids := f.copies(3, 9)
	f.expect(domain.Held, append(ids, shown)...)
	f.review(shown, domain.OutcomeApprove, domain.Approved)
	f.expect(domain.Approved, approved)
	raid := f.onlyRaid(6)

	f.remove(f.writerOf(ids[0]), ids[0])
	f.edit(ids[1], "I am sorry about that.")
	f.edit(ids[2], raidCopy(20))
	removal := f.remove(f.moderator, ids[3]).Removal
	f.expect(domain.Approved, ids[1])
	if example := f.onlyRaid(4).Raid.Example; example.Subject == ids[0] || example.Subject.IsZero() {
		t.Errorf("the example is %+v", example)
	}
	f.check(f.decide(f.moderator, raid.ID, domain.OutcomeApprove))
	f.expect(domain.Approved, ids[2], ids[4], ids[5])
	f.expect(domain.Rejected, rejected, ids[3])
	f.undo(removal.Ticket)
	if f.expect(domain.Held, ids[3]); len(f.openTickets()) != 1 {
		t.Error("a copy that left the raid is held without a ticket")
	}

	f.review(ids[3], domain.OutcomeReject, domain.Rejected)
	f.undo(raid.ID)
	for _, id := range []domain.ID{ids[2], ids[4], ids[5]} {
		f.remove(f.writerOf(id), id)
	}
	if f.expect(domain.Approved, approved, shown, ids[1]); len(f.openTickets()) > 0 {
		t.Error("a raid without copies is still open")
	}
}

// A node that has not heard of an approval yet holds a later copy. The ticket then gives it back to the rules.
func TestCopyHeldAfterTheRaidWasApproved(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 2))
	ids := f.copies(0, 4)
	f.expect(domain.Held, ids...)
	raid := f.onlyRaid(4)
	f.check(f.decide(f.moderator, raid.ID, domain.OutcomeApprove))
	for i, tc := range []struct {
		text string
		want domain.Status
	}{{raidCopy(4), domain.Approved}, {raidCopy(5) + heldLink, domain.Held}} {
		f.raids.Review(&domain.RaidChanged{Copies: []domain.RaidCopy{raid.Raid.Example}})
		id := f.send(f.draft(tc.text))
		f.expect(tc.want, id)
		if ds := f.decisions(id); len(ds) != 1 || !ds[0].Late() || ds[0].Raid || len(f.openTickets()) != i {
			t.Errorf("copy %d: %+v, with %d open tickets", i, ds, len(f.openTickets()))
		}
	}
}

func TestAppealAgainstARaidDecision(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	ids := f.copies(0, 4)
	f.expect(domain.Held, ids...)
	raid := f.onlyRaid(4)
	f.check(f.decide(f.moderator, raid.ID, domain.OutcomeReject))
	f.expect(domain.Rejected, ids...)
	by := f.writerOf(ids[0])
	appeal, err := f.Services().Tickets.OpenTicket(t.Context(), domain.OpenTicket{Meta: meta(f.random), By: by,
		ID: domain.NewID(by.ID.Slot(), time.Now(), 1), Kind: domain.TicketAppeal, Item: domain.KindComment,
		Subject: ids[0], Rev: 1, Author: by.ID, Text: "They copied me.", Origin: raid.ID, OriginBy: f.moderator.ID})
	f.check(err)
	if err := f.decide(f.moderator, appeal.Ticket.ID, domain.OutcomeReject); err == nil {
		t.Error("a moderator decided an appeal against their own decision")
	}
	other := domain.Principal{ID: f.posts[2], Roles: f.moderator.Roles}
	f.check(f.decide(other, appeal.Ticket.ID, domain.OutcomeApprove))
	f.expect(domain.Approved, ids[0])
	f.undo(raid.ID)
	f.check(f.decide(f.moderator, raid.ID, domain.OutcomeReject))
	f.expect(domain.Approved, ids[0])
	f.expect(domain.Rejected, ids[1:]...)
}

func TestRaidOfPostsThatLinkToOneDomain(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 2))
	var ids []domain.ID
	for i := range domain.RaidDomainAuthors {
		m := meta(f.random)
		made, err := f.Services().Posts.CreatePost(t.Context(), domain.CreatePost{Meta: m, Author: f.author(time.Hour),
			ID: domain.NewID(domain.Slot(200*i), m.At, 1), Title: fmt.Sprint("Hi ", i),
			Body: fmt.Sprintf("[%d](https://s%d.spam.example/%d)", i, i, i), Format: domain.Markdown})
		f.check(err)
		ids = append(ids, made.ID)
	}
	f.expect(domain.Approved)
	if got := f.onlyRaid(len(ids)).Raid.Domain; got != "spam.example" {
		t.Errorf("the domain is %q", got)
	}
	for _, id := range ids {
		if p, err := f.Services().Posts.Post(t.Context(), id); err != nil || !p.Visible() {
			t.Errorf("%+v, %v", p, err)
		}
	}
}

// establish returns a young account with enough approved comments. The comments are spaced out for the rate rules.
func (f *raidedForum) establish(age time.Duration) domain.Author {
	author := f.author(age)
	for i := range domain.EstablishedAfter {
		c := f.draft(strings.Fields("one two three four five six seven eight nine ten")[i])
		c.Author, c.Dated = author, time.Now().Add(time.Duration(i-domain.EstablishedAfter-1)*10*time.Minute)
		f.send(c)
	}
	return author
}

func TestRaidDetectionCountsOnlyNewcomers(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 2))
	ids := f.copies(0, 3)
	for _, change := range []func(*domain.CreateComment){
		func(c *domain.CreateComment) { c.Author = f.author(domain.NewcomerAge + time.Hour) },
		func(c *domain.CreateComment) { c.Author = f.establish(3 * time.Hour) },
		func(c *domain.CreateComment) { c.Roles = f.moderator.Roles },
		func(c *domain.CreateComment) { c.ID = domain.ImportedID(domain.KindComment, f.thread.Slot(), "key") },
		func(*domain.CreateComment) { f.check(f.changeSite(domain.ChangeSite{RaidDetection: new(false)})) },
	} {
		c := f.draft(raidText)
		change(&c)
		ids = append(ids, f.send(c))
	}
	f.expect(domain.Approved, ids...)
	f.check(f.changeSite(domain.ChangeSite{RaidDetection: new(true)}))
	f.expect(domain.Held, append(f.copies(3, 4), ids[:3]...)...)
	f.expect(domain.Approved, ids[3:]...)
}

func TestRaidDetectionAfterRestart(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	f := newRaidedForum(t, openShards(t, fs, 2))
	ids := f.copies(0, 3)
	f.expect(domain.Approved, ids...)

	f.restart(quietOptions(t, fs))
	probe, n := f.raids.Fingerprint(&domain.Item{Text: raidText}), uint32(0)
	probe.Copy.Author = f.stored(ids[0]).Author.ID // so that the probes never complete the raid
	eventually(t, "the detector has read the logs", func() bool {
		n++
		probe.Copy.Rev = n
		return f.raids.Observe(*probe, time.Now()).SimilarAuthors == 2
	})
}

func TestLockdown(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 2))
	young, member := f.establish(3*time.Hour), f.establish(2*domain.LockdownAge)
	say := func(want domain.Status, authors ...domain.Author) (ids []domain.ID) {
		t.Helper()
		for _, author := range authors {
			c := f.draft(fmt.Sprint("Hello ", f.random.Uint32()))
			c.Author = author
			ids = append(ids, f.send(c))
		}
		f.expect(want, ids...)
		return ids
	}
	until := time.Now().Add(time.Hour)
	inChess := domain.Principal{ID: f.posts[2], Roles: f.moderator.Roles, Space: "chess"}
	for _, c := range []domain.ChangeSite{
		{By: inChess, Lockdown: &domain.Lockdown{Until: until}},
		{By: f.moderator, Lockdown: &domain.Lockdown{Until: until}, Name: new("Mine")},
		{By: f.moderator, RaidDetection: new(false)},
	} {
		if err := f.changeSite(c); domain.KindOf(err) != domain.Forbidden {
			t.Errorf("%+v: %v", c, err)
		}
	}
	f.check(f.changeSite(domain.ChangeSite{By: inChess, Lockdown: &domain.Lockdown{Space: "chess", Until: until}}))
	say(domain.Approved, f.author(time.Minute))

	f.check(f.changeSite(domain.ChangeSite{By: f.moderator, Lockdown: &domain.Lockdown{Until: until}}))
	held := say(domain.Held, f.author(time.Minute), f.author(2*domain.LockdownAge), young)
	say(domain.Approved, member, f.author(domain.NewcomerAge+time.Hour))
	if reason := f.stored(held[0]).Reason; !strings.Contains(reason, "all content from new accounts") ||
		len(f.openTickets()) != len(held) || slices.ContainsFunc(f.openTickets(), isRaid) {
		t.Errorf("%q, %+v", reason, f.openTickets())
	}
	late := f.draft("After the end")
	late.Dated = until
	f.expect(domain.Approved, f.send(late))

	f.check(f.changeSite(domain.ChangeSite{By: f.moderator, Lockdown: &domain.Lockdown{}}))
	say(domain.Approved, f.author(time.Minute))
	f.expect(domain.Held, held...)
}

func isRaid(t domain.Ticket) bool { return t.Raid != nil }
