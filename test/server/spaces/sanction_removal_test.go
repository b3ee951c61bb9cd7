package spaces_test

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
)

func (s *site) awaitContent(id domain.ID, state string) (removed, restored uint32) {
	s.t.Helper()
	s.until("the content is "+state, func() bool {
		c := must(s.Operator.Sanction(s.ctx, id)).Content
		removed, restored = c.Removed, c.Restored
		return c.State == state
	})
	return removed, restored
}

// awaitShown waits until a reader sees a post with a title, or with an empty title no longer sees it.
func (s *site) awaitShown(reader person, p client.Post, title string) {
	s.t.Helper()
	s.until("the reader sees "+title, func() bool {
		seen, _ := reader.Post(s.ctx, p.ID)
		return seen.Title == title
	})
}

func (s *site) submitSanctionForm(by person, path string, form url.Values) {
	s.t.Helper()
	status, page := s.request(by.Token(), "POST", path, form.Encode())
	if status != http.StatusSeeOther {
		s.t.Fatalf("%s: %d %s", path, status, page)
	}
}

func TestStoryBanRemovesContentAndUndoRestoresIt(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	spammer, ada := s.person("sid", "member", "chess", "golf"), s.person("ada", "member", "chess", "golf")
	moe := s.person("moe", "moderator", "chess")
	published, edited := s.post(spammer, "chess", "Cheap boards"), s.post(spammer, "chess", "Cheap clocks")
	removed, deleted := s.post(spammer, "chess", "Cheap pawns"), s.post(spammer, "chess", "Cheap rooks")
	elsewhere, held := s.post(spammer, "golf", "Cheap clubs"), s.post(spammer, "chess", shortened)
	must(spammer.EditPost(s.ctx, edited.ID, "*", "Cheaper clocks", shortened+" too"))
	must(moe.RemovePost(s.ctx, removed.ID, "*", "Spam."))
	s.equal("the author of the removal", s.lastDecision(removed).By, moe.id)
	tickets := []client.Ticket{s.ticketAbout(held), s.ticketAbout(edited),
		must(ada.Report(s.ctx, domain.KindPost, published.ID, "Spam.")),
		must(spammer.Appeal(s.ctx, domain.KindPost, removed.ID, "Why?"))}
	aboutDeleted := must(ada.Report(s.ctx, domain.KindPost, deleted.ID, "Spam."))
	inGolf := must(ada.Report(s.ctx, domain.KindPost, elsewhere.ID, "Spam."))

	from := "/queue/" + tickets[0].ID.String()
	s.equal("the button", strings.Contains(s.page(moe.Token(), from), "Ban this author from this site?"), true)
	form := url.Values{"kind": {"ban"}, "reason": {"spam"}, "removeContent": {"1"}}
	s.submitSanctionForm(moe, from+"/sanctions", form)
	ban := must(moe.Sanctions(s.ctx, "chess", client.SanctionFilter{}, client.Page{})).Items[0]
	n, _ := s.awaitContent(ban.ID, "removed")
	s.equal("the ban", []any{n, ban.Ticket == tickets[0].ID, ban.Policy, ban.Until.IsZero()}, "[4 true spam true]")
	s.awaitShown(ada, published, "")
	s.awaitShown(ada, edited, "")
	s.wantStatus(held, domain.Rejected)
	s.ticketsAre(domain.TicketClosed, append(tickets, aboutDeleted)...)
	s.ticketsAre(domain.TicketOpen, inGolf)
	s.awaitShown(ada, elsewhere, "Cheap clubs")
	status, _ := s.request(moe.Token(), "POST", from+"/sanctions", form.Encode())
	s.equal("a second time", status, http.StatusConflict)

	must(spammer.DeletePost(s.ctx, deleted.ID, "*"))
	s.WaitIdle()
	decision := must(s.Node.Services().Moderation.Decisions(s.ctx, spammer.id, deleted.ID))[0]
	if _, err := s.Node.Services().Moderation.Seen(s.ctx, decision.ID); err == nil {
		t.Fatal("moderation still has the deleted post")
	}
	s.submitSanctionForm(moe, "/moderation/sanctions/"+ban.ID.String()+"/undo", nil)
	_, n = s.awaitContent(ban.ID, "restored")
	s.equal("restored", n, 3)
	s.awaitShown(ada, published, "Cheap boards")
	s.awaitShown(ada, edited, "Cheap clocks")
	s.wantStatus(edited, domain.Held)
	s.wantStatus(held, domain.Held)
	s.wantStatus(removed, domain.Rejected)
	s.ticketsAre(domain.TicketOpen, tickets...)
	s.ticketsAre(domain.TicketClosed, aboutDeleted)
	s.equal("a new post", s.post(spammer, "chess", "Cheap boards").Status, domain.Approved)
}

func TestAppealAgainstASanction(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, moe, mia := s.person("ada", "member", "chess"), s.person("moe", "moderator", "chess"),
		s.person("mia", "moderator", "chess")
	post := s.post(ada, "chess", "Openings")
	ban := must(s.Operator.CreateSanction(s.ctx, "", client.NewSanction{User: ada.id, Kind: "ban", Reason: "Spam.",
		RemoveContent: true}))
	s.awaitContent(ban.ID, "removed")
	own := domain.SanctionPath(ban.ID)
	s.equal("the page", strings.Contains(s.page(ada.Token(), own), "Send appeal"), true)
	s.submitSanctionForm(ada, own+"/appeal", url.Values{"text": {"It was no spam."}})
	s.equal("a second appeal", statusOf(ada.AppealSanction(s.ctx, ban.ID, "Please.")), 409)
	appeal := s.ticket(func(t client.Ticket) bool { return t.Kind == domain.TicketAppeal })
	s.equal("the review", strings.Contains(s.page(s.Operator.Token(), "/queue/"+appeal.ID.String()),
		"Lift sanction"), true)
	s.equal("a space's moderator", statusOf(moe.Decide(s.ctx, appeal.ID, "*", "approve", "")), 403)

	suspended := func() bool { return must(s.Operator.Person(s.ctx, ada.id)).Suspension != nil }
	s.submitSanctionForm(person{Client: s.Operator}, "/queue/"+appeal.ID.String()+"/decide",
		url.Values{"outcome": {"approve"}})
	s.awaitContent(ban.ID, "restored")
	s.wantStatus(post, domain.Approved)
	s.until("the suspension ends", func() bool { return !suspended() })
	s.equal("the result", strings.Contains(s.page(ada.Token(), "/tickets/"+appeal.ID.String()),
		"sanction was lifted"), true)
	must(s.Operator.Undo(s.ctx, appeal.ID))
	s.becomes(post, domain.Rejected)
	s.until("the suspension is back", suspended)

	mute := must(moe.CreateSanction(s.ctx, "chess", client.NewSanction{Author: client.SanctionedAuthor{ID: "kim"},
		Kind: "mute", Reason: "Insults."}))
	ticket := must(s.as(s.key("chess", "moderate").Key, "").AppealSanction(s.ctx, mute.ID, "It was a quote.")).Appeal
	s.equal("the review", strings.Contains(s.page(mia.Token(), "/queue/"+ticket.String()), "It was a quote."), true)
	s.equal("their own decision", statusOf(moe.Decide(s.ctx, ticket, "*", "approve", "")), 403)
	must(mia.Decide(s.ctx, ticket, "*", "approve", ""))
	s.equal("the mute", must(moe.Sanction(s.ctx, mute.ID)).State, "lifted")
}

func TestSanctionForm(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, moe := s.person("ada", "member", "chess", "golf"), s.person("moe", "moderator", "chess")
	path := "/moderation/sanctions/new?user=" + ada.id.String()
	s.Do(t, moe.Token(), "GET", path, "").Want(200)
	page := s.page(moe.Token(), path)
	offered := slices.DeleteFunc([]string{"space:chess", "space:golf", "server"}, func(scope string) bool {
		return !strings.Contains(page, `<option value="`+scope+`"`)
	})
	s.equal("the scopes", offered, "[space:chess]")
	form := url.Values{"kind": {"mute"}, "hours": {"24"}, "scope": {"server"}, "reason": {"A long <explanation>"}}
	status, page := s.request(moe.Token(), "POST", path, form.Encode())
	s.equal("a refused form", []any{status, strings.Contains(page, "A long &lt;explanation&gt;")}, "[400 true]")
	form.Set("scope", "space:chess")
	s.submitSanctionForm(moe, path, form)
	s.submitSanctionForm(moe, "/moderation/sanctions/new?space=chess&author=kim", form)
	page = s.page(moe.Token(), "/moderation/sanctions?space=chess")
	s.equal("the list", strings.Count(page, "A long &lt;explanation&gt;"), 2)
	s.equal("the person", strings.Contains(s.page(s.Operator.Token(), "/people/"+ada.id.String()), "A long"), true)
	s.equal("another space", strings.Contains(s.page(s.Operator.Token(), "/moderation/sanctions?space=golf"),
		"A long"), false)

	s.page(s.Operator.Token(), "/api/export?space=chess")
	must(0, s.Operator.DeleteSpace(s.ctx, "chess"))
	s.until("the space's sanctions are erased", func() bool {
		return s.sanctionsIn(s.Operator, "", client.SanctionFilter{}) == nil && len(must(ada.OwnSanctions(s.ctx))) == 0
	})
}

// BenchmarkBanRemoval reports how long it takes to remove, and to restore, 5,000 items of one author. Nearly
// all of them are held, so as many tickets are closed and reopened.
func BenchmarkBanRemoval(b *testing.B) {
	s, texts := newBenchSite(b), make([]client.JudgedText, 5_000)
	for i := range texts {
		texts[i] = kimsLine(strconv.Itoa(i), "Offer number "+strconv.Itoa(i), true)
	}
	for batch := range slices.Chunk(texts, 500) {
		must(s.Operator.JudgeMany(s.ctx, "chess", batch))
	}
	var removing, restoring time.Duration
	for b.Loop() {
		began := time.Now()
		ban := must(s.Operator.CreateSanction(s.ctx, "chess", client.NewSanction{Kind: "ban", Reason: "Spam.",
			Author: client.SanctionedAuthor{ID: "kim"}, RemoveContent: true}))
		s.awaitContent(ban.ID, "removed")
		removing, began = removing+time.Since(began), time.Now()
		must(s.Operator.UndoSanction(s.ctx, ban.ID))
		_, restored := s.awaitContent(ban.ID, "restored")
		restoring += time.Since(began)
		s.equal("restored", restored, len(texts))
	}
	b.ReportMetric(removing.Seconds()/float64(b.N), "s/removal")
	b.ReportMetric(restoring.Seconds()/float64(b.N), "s/undo")
	b.ReportMetric(0, "ns/op")
}
