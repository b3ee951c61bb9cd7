package review_test

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryBanRemovesContentAndUndoRestoresIt(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	spammer := s.MemberOf("sid", "member", "chess", "golf")
	ada := s.MemberOf("ada", "member", "chess", "golf")
	moe := s.MemberOf("moe", "moderator", "chess")

	published := s.Post(spammer, "chess", "Cheap boards")
	edited := s.Post(spammer, "chess", "Cheap clocks")
	removed := s.Post(spammer, "chess", "Cheap pawns")
	deleted := s.Post(spammer, "chess", "Cheap rooks")
	elsewhere := s.Post(spammer, "golf", "Cheap clubs")
	held := s.Post(spammer, "chess", testserver.HeldText)
	must(spammer.EditPost(s.Ctx, edited.ID, "*", "Cheaper clocks", testserver.HeldText+" too"))
	must(moe.RemovePost(s.Ctx, removed.ID, "*", "Spam."))
	assert.Equal(t, "the author of the removal", s.LastDecision(removed.ID).By, moe.ID)
	tickets := []client.Ticket{s.TicketAbout(held.ID), s.TicketAbout(edited.ID),
		must(ada.Report(s.Ctx, domain.KindPost, published.ID, "Spam.")),
		must(spammer.Appeal(s.Ctx, domain.KindPost, removed.ID, "Why?"))}
	aboutDeleted := must(ada.Report(s.Ctx, domain.KindPost, deleted.ID, "Spam."))
	inGolf := must(ada.Report(s.Ctx, domain.KindPost, elsewhere.ID, "Spam."))

	from := "/queue/" + tickets[0].ID.String()
	s.Get(moe.Token(), from).Want(200, "Ban this author from this site?")
	form := url.Values{"kind": {"ban"}, "reason": {"spam"}, "removeContent": {"1"}}
	s.Do(moe.Token(), "POST", from+"/sanctions", form.Encode()).WantRedirect()
	ban := must(moe.Sanctions(s.Ctx, "chess", client.SanctionFilter{}, client.Page{})).Items[0]
	n, _ := s.AwaitSanctionContent(ban.ID, "removed")
	assert.Equal(t, "removed items", n, 4)
	assert.Equal(t, "the ban's ticket", ban.Ticket, tickets[0].ID)
	assert.Equal(t, "the ban's policy", ban.Policy, "spam")
	assert.Equal(t, "the ban is permanent", ban.Until.IsZero(), true)

	awaitShown(s, ada, published, "")
	awaitShown(s, ada, edited, "")
	s.WantPostStatus(s.Operator, held, domain.Rejected)
	s.WantTicketState(domain.TicketClosed, append(tickets, aboutDeleted)...)
	s.WantTicketState(domain.TicketOpen, inGolf)
	awaitShown(s, ada, elsewhere, "Cheap clubs")
	s.Do(moe.Token(), "POST", from+"/sanctions", form.Encode()).Want(http.StatusConflict)

	must(spammer.DeletePost(s.Ctx, deleted.ID, "*"))
	s.WaitIdle()
	decision := must(s.Node.Services().Moderation.Decisions(s.Ctx, spammer.ID, deleted.ID))[0]
	if _, err := s.Node.Services().Moderation.Seen(s.Ctx, decision.ID); err == nil {
		t.Fatal("moderation still has the deleted post")
	}
	s.Do(moe.Token(), "POST", "/moderation/sanctions/"+ban.ID.String()+"/undo", "").WantRedirect()
	_, n = s.AwaitSanctionContent(ban.ID, "restored")
	assert.Equal(t, "restored", n, 3)
	awaitShown(s, ada, published, "Cheap boards")
	awaitShown(s, ada, edited, "Cheap clocks")
	s.WantPostStatus(s.Operator, edited, domain.Held)
	s.WantPostStatus(s.Operator, held, domain.Held)
	s.WantPostStatus(s.Operator, removed, domain.Rejected)
	s.WantTicketState(domain.TicketOpen, tickets...)
	s.WantTicketState(domain.TicketClosed, aboutDeleted)
	assert.Equal(t, "a new post", s.Post(spammer, "chess", "Cheap boards").Status, domain.Approved)
}

func TestAppealAgainstASanction(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	moe := s.MemberOf("moe", "moderator", "chess")
	mia := s.MemberOf("mia", "moderator", "chess")

	post := s.Post(ada, "chess", "Openings")
	ban := must(s.Operator.CreateSanction(s.Ctx, "", client.NewSanction{
		User:          ada.ID,
		Kind:          "ban",
		Reason:        "Spam.",
		RemoveContent: true,
	}))
	s.AwaitSanctionContent(ban.ID, "removed")
	own := domain.SanctionPath(ban.ID)
	s.Get(ada.Token(), own).Want(200, "Send appeal")
	s.Do(ada.Token(), "POST", own+"/appeal", url.Values{"text": {"It was no spam."}}.Encode()).WantRedirect()
	assert.Equal(t, "a second appeal", testserver.StatusOf(ada.AppealSanction(s.Ctx, ban.ID, "Please.")), 409)
	appeal := s.Ticket(func(t client.Ticket) bool { return t.Kind == domain.TicketAppeal })
	s.Get(s.Operator.Token(), "/queue/"+appeal.ID.String()).Want(200, "Lift sanction")
	assert.Equal(t, "a space's moderator", testserver.StatusOf(moe.Decide(s.Ctx, appeal.ID, "*", "approve", "")), 403)

	suspended := func() bool { return must(s.Operator.Person(s.Ctx, ada.ID)).Suspension != nil }
	s.Do(s.Operator.Token(), "POST", "/queue/"+appeal.ID.String()+"/decide", "outcome=approve").WantRedirect()
	s.AwaitSanctionContent(ban.ID, "restored")
	s.WantPostStatus(s.Operator, post, domain.Approved)
	s.Until("the suspension ends", func() bool { return !suspended() })
	s.Get(ada.Token(), "/tickets/"+appeal.ID.String()).Want(200, "sanction was lifted")
	must(s.Operator.Undo(s.Ctx, appeal.ID))
	awaitPostStatus(s, post, domain.Rejected)
	s.Until("the suspension is back", suspended)

	mute := must(moe.CreateSanction(s.Ctx, "chess", client.NewSanction{
		Author: client.SanctionedAuthor{ID: "kim"},
		Kind:   "mute",
		Reason: "Insults.",
	}))
	ticket := must(s.Client(s.Key("chess", "moderate").Key, "").AppealSanction(s.Ctx, mute.ID,
		"It was a quote.")).Appeal
	s.Get(mia.Token(), "/queue/"+ticket.String()).Want(200, "It was a quote.")
	assert.Equal(t, "their own decision", testserver.StatusOf(moe.Decide(s.Ctx, ticket, "*", "approve", "")), 403)
	must(mia.Decide(s.Ctx, ticket, "*", "approve", ""))
	assert.Equal(t, "the mute", must(moe.Sanction(s.Ctx, mute.ID)).State, "lifted")
}

func TestSanctionForm(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	moe := s.MemberOf("moe", "moderator", "chess")

	path := "/moderation/sanctions/new?user=" + ada.ID.String()
	s.Get(moe.Token(), path).Want(200)
	page := s.Get(moe.Token(), path).Want(200).Body
	offered := slices.DeleteFunc([]string{"space:chess", "space:golf", "server"}, func(scope string) bool {
		return !strings.Contains(page, `<option value="`+scope+`"`)
	})
	assert.Equal(t, "the scopes", offered, []string{"space:chess"})
	form := url.Values{"kind": {"mute"}, "hours": {"24"}, "scope": {"server"}, "reason": {"A long <explanation>"}}
	s.Do(moe.Token(), "POST", path, form.Encode()).Want(400, "A long &lt;explanation&gt;")
	form.Set("scope", "space:chess")
	s.Do(moe.Token(), "POST", path, form.Encode()).WantRedirect()
	s.Do(moe.Token(), "POST", "/moderation/sanctions/new?space=chess&author=kim", form.Encode()).WantRedirect()
	page = s.Get(moe.Token(), "/moderation/sanctions?space=chess").Want(200).Body
	assert.Equal(t, "the list", strings.Count(page, "A long &lt;explanation&gt;"), 2)
	s.Get(s.Operator.Token(), "/people/"+ada.ID.String()).Want(200, "A long")
	s.Get(s.Operator.Token(), "/moderation/sanctions?space=golf").Want(200).Lacks("A long")

	s.Get(s.Operator.Token(), "/api/export?space=chess").Want(200)
	must(0, s.Operator.DeleteSpace(s.Ctx, "chess"))
	s.Until("the space's sanctions are erased", func() bool {
		return sanctionsIn(s, s.Operator, "", client.SanctionFilter{}) == nil && len(must(ada.OwnSanctions(s.Ctx))) == 0
	})
}

// BenchmarkBanRemoval reports how long it takes to remove, and to restore, 5,000 items of one author. Nearly
// all of them are held, so as many tickets are closed and reopened.
func BenchmarkBanRemoval(b *testing.B) {
	s := testserver.Start(b, testserver.WithSpaces("chess"), testserver.WithShards(4),
		testserver.WithProductionMemory())
	texts := make([]client.JudgedText, 5_000)
	for i := range texts {
		texts[i] = itemByKim(strconv.Itoa(i), "Offer number "+strconv.Itoa(i), true)
	}

	for batch := range slices.Chunk(texts, 500) {
		must(s.Operator.JudgeMany(s.Ctx, "chess", batch))
	}

	var removing, restoring time.Duration
	for b.Loop() {
		began := time.Now()
		ban := must(s.Operator.CreateSanction(s.Ctx, "chess", client.NewSanction{
			Kind:          "ban",
			Reason:        "Spam.",
			Author:        client.SanctionedAuthor{ID: "kim"},
			RemoveContent: true,
		}))
		s.AwaitSanctionContent(ban.ID, "removed")
		removing += time.Since(began)

		began = time.Now()
		must(s.Operator.UndoSanction(s.Ctx, ban.ID))
		_, restored := s.AwaitSanctionContent(ban.ID, "restored")
		restoring += time.Since(began)
		assert.Equal(b, "restored", int(restored), len(texts))
	}

	b.ReportMetric(removing.Seconds()/float64(b.N), "s/removal")
	b.ReportMetric(restoring.Seconds()/float64(b.N), "s/undo")
	b.ReportMetric(0, "ns/op")
}
