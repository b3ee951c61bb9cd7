package node

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
)

var (
	spamPolicy = domain.PolicyRef{ID: "spam", Version: 1, Name: "Spam", Weight: 1}
	// remarks have nothing in common.
	remarks = strings.Split("Snow blocks our pass.|Night buses, please.|The ferry is slow.|The timetable is wrong.|"+
		"Trams need bike racks.|Cleaner stations matter.|Longer platforms help.|Drivers deserve raises.", "|")
)

// sendAll posts each text as Markdown, by a new account.
func (f *raidedForum) sendAll(texts ...string) (ids []domain.ID) {
	f.t.Helper()
	for _, text := range texts {
		c := f.draft(text)
		c.Format = domain.Markdown
		ids = append(ids, f.send(c))
	}
	return ids
}

// withRemarks returns n texts, whose format gets a different remark and a number.
func withRemarks(n int, format string) (texts []string) {
	for i := range n {
		texts = append(texts, fmt.Sprintf(format, remarks[i%len(remarks)], i))
	}
	return texts
}

func (f *raidedForum) rejectAsSpam(ticket domain.ID) {
	f.t.Helper()
	f.check(second(f.Services().Tickets.DecideTicket(f.t.Context(), domain.DecideTicket{Meta: meta(f.random),
		By: f.moderator, ID: ticket, Outcome: domain.OutcomeReject, Policy: spamPolicy, IfMatch: domain.AnyMatch})))
}

// expectStatement checks the statement of reasons for each comment's last decision.
func (f *raidedForum) expectStatement(want string, ids ...domain.ID) {
	f.t.Helper()
	for _, id := range ids {
		all := f.decisions(id)
		last := all[len(all)-1]
		st, err := f.moderation.Statement(f.t.Context(), last.ID)
		f.check(err)
		if got := fmt.Sprint("automated ", st.AutomatedDecision, ", points ", st.Points); got != want ||
			!st.AutomatedDetection || last.Verdict().Human == st.AutomatedDecision {
			f.t.Errorf("the statement is %+v, want %s", st, want)
		}
	}
}

// openThread makes a post by an account of the given age the thread of later comments.
func (f *raidedForum) openThread(age time.Duration, body string) {
	f.t.Helper()
	m := meta(f.random)
	made, err := f.Services().Posts.CreatePost(f.t.Context(), domain.CreatePost{Meta: m, Author: f.author(age),
		ID: domain.NewID(0, m.At, f.random.Uint64()), Title: "Week 1", Body: body})
	f.check(err)
	f.thread = made.ID
	f.expect(domain.Approved)
}

func TestRepeatingTheThreadIsNoRaid(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 2))
	const pledge = "I have read the syllabus and accept the academic integrity policy."
	f.openThread(2*domain.NewcomerAge, "Reply with this sentence: "+pledge)
	ids := f.sendAll(slices.Repeat([]string{pledge}, 5)...)
	ids = append(ids, f.sendAll(withRemarks(6, "> Our town spends millions on roads.\n> Meanwhile the railway bridge "+
		"rusts, the depot leaks, and every winter the old signals freeze.\n>\n> The council votes on the transport "+
		"budget on Monday.\n\n%s (%d)")...)...)
	if f.expect(domain.Approved, ids...); len(f.openTickets()) > 0 {
		t.Fatalf("tickets: %+v", f.openTickets())
	}

	f.openThread(time.Hour, raidText) // a raider's own post is no excuse
	// The post is the first copy. The raid hides it too, so it would refuse a fourth comment.
	f.expect(domain.Held, f.sendAll(raidText, "> "+raidText, raidText)...)
}

func TestSharedDomainHidesNothingAndAddsNoStrike(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	const file = " https://files.example/notes.txt"
	ids := f.sendAll(withRemarks(7, "%s"+file+"#%d")...)
	f.expect(domain.Approved, ids...)
	raid := f.onlyRaid(7)
	f.remove(f.writerOf(ids[6]), ids[6])
	f.check(second(f.Services().Tickets.SeparateCopy(t.Context(), meta(f.random), f.moderator, raid.ID, ids[5])))
	if f.expect(domain.Approved, ids[:6]...); len(f.openTickets()) != 2 {
		t.Fatalf("the separated copy has no ticket: %+v", f.openTickets())
	}
	f.review(ids[5], domain.OutcomeApprove, domain.Approved)
	f.expect(domain.Approved)
	f.onlyRaid(5)

	f.rejectAsSpam(raid.ID)
	later := f.sendAll("Here is the log that you asked for: https://files.example/s/xyz/server.log", "The same again"+file)
	f.expect(domain.Approved, later[0], ids[5])
	f.expect(domain.Rejected, append(ids[:5:5], later[1])...)
	f.expectStatement("automated false, points 0", ids[:5]...)
	f.expectStatement("automated true, points 0", later[1])

	f.undo(raid.ID)
	f.expect(domain.Approved, append(ids[:6:6], later...)...)
	f.onlyRaid(6)
}

func TestCopiesMoveFromADomainTicketToATextRaid(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	texts := withRemarks(domain.RaidCrowdAuthors, "%s https://files.example/notes?utm_source=%d")
	ids := f.sendAll(texts[1:]...)
	f.expect(domain.Approved, ids...)
	f.onlyRaid(len(ids))
	f.expect(domain.Held, append(ids, f.sendAll(texts[0])...)...)
	if r := f.onlyRaid(len(texts)).Raid; r.ByDomain() {
		t.Errorf("the raid is %+v", r)
	}
}

func TestLaterCopiesAreRejectedAutomatically(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 2))
	seen := f.copies(0, 4)
	f.expect(domain.Held, seen...)
	raid := f.onlyRaid(4)
	f.rejectAsSpam(raid.ID)
	later := f.copies(4, 5)
	f.expect(domain.Rejected, later...)
	f.expectStatement("automated false, points 1", seen...)
	f.expectStatement("automated true, points 0", later...)

	f.undo(raid.ID)
	f.rejectAsSpam(raid.ID) // with the later copy in the ticket
	f.expect(domain.Rejected, later...)
	f.expectStatement("automated false, points 1", later...)
}

// finishRecall waits until a recall or its undo has ended.
func (f *raidedForum) finishRecall(r domain.Recall, err error) domain.Recall {
	f.t.Helper()
	f.check(err)
	eventually(f.t, "the recall ends", func() bool {
		r, err = f.moderation.Recall(f.t.Context(), r.ID)
		return err == nil && !r.State.Active()
	})
	return r
}

func (f *raidedForum) recallBlocklist() domain.Recall {
	f.t.Helper()
	m := meta(f.random)
	return f.finishRecall(f.moderation.StartRecall(f.t.Context(), domain.StartRecall{Meta: m, By: ruleOperator,
		ID: domain.NewID(0, m.At, f.random.Uint64()), Filter: domain.RecallFilter{Rule: "blocklist"}}))
}

func TestRecallHoldsAllCopiesOfARaidInOneTicket(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	f.blockWord("harbour")
	byText := f.sendAll(slices.Repeat([]string{raidText + " at the harbour"}, 8)...)
	byDomain := f.sendAll(withRemarks(6, "%s harbour https://boats.example/%d")...)
	others := f.sendAll("The harbour froze last night.", "My boat is in the harbour.")
	f.impose(domain.Sanction{Kind: domain.SanctionBan, Author: f.writerOf(others[1]).ID,
		Removal: domain.ContentRemoval{State: domain.ContentRemoving}})
	f.expect(domain.Rejected, slices.Concat(byText, byDomain, others)...)
	f.blockWord("lighthouse")

	for _, undo := range []bool{true, false} {
		r := f.recallBlocklist()
		f.expect(domain.Approved, others[0])
		f.expect(domain.Rejected, others[1])
		f.expect(domain.Held, slices.Concat(byText, byDomain)...)
		var raids []string
		for _, ticket := range f.openTickets() {
			raids = append(raids, fmt.Sprint(ticket.Raid.Copies, ticket.Raid.ByDomain()))
		}
		if slices.Sort(raids); fmt.Sprint(raids) != "[6 true 8 false]" {
			t.Fatalf("the open raids are %q", raids)
		}
		if undo {
			f.finishRecall(f.moderation.UndoRecall(t.Context(), domain.UndoRecall{By: ruleOperator, ID: r.ID}))
			if f.expect(domain.Rejected, slices.Concat(byText, byDomain)...); len(f.openTickets()) > 0 {
				t.Fatalf("tickets after the undo: %+v", f.openTickets())
			}
		}
	}
	for _, ticket := range f.openTickets() {
		f.check(f.decide(f.moderator, ticket.ID, domain.OutcomeApprove))
	}
	f.expect(domain.Approved, slices.Concat(byText, byDomain)...)
}

// Release bfddd1e7 stored its raids without the roles of their words.
func TestRaidOfAnEarlierReleaseCanBeRejected(t *testing.T) {
	shortrun.Skip(t, "opens and upgrades released data")
	t.Parallel()
	n, b := openReleasedData(t, unpackReleasedData(t, "bfddd1e7-alone")), &bench{T: t}
	open, err := n.readModel.Tickets(t.Context(), domain.TicketFilter{State: domain.TicketOpen},
		domain.Page{Limit: 100})
	b.must(err)
	i := slices.IndexFunc(open.Tickets, isRaid)
	if i < 0 {
		t.Fatalf("no raid is open: %+v", open.Tickets)
	}

	raid := open.Tickets[i]
	b.must(second(n.Services().Tickets.DecideTicket(t.Context(), domain.DecideTicket{
		By:      domain.Principal{ID: domain.ID{0, 7}, Roles: domain.RoleModerator | domain.RoleOperator},
		ID:      raid.ID,
		Outcome: domain.OutcomeReject,
		IfMatch: domain.AnyMatch,
	})))
	waitIdle(t, n)

	example := raid.Raid.Example
	all, err := n.moderation.Decisions(t.Context(), example.Author, example.Subject)
	if err != nil || len(all) == 0 || all[len(all)-1].Status != domain.Rejected {
		t.Errorf("a copy has the decisions %+v, %v", all, err)
	}
}
