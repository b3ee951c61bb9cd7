package spaces_test

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
)

// target returns the first link or form action on a page that contains part.
func (s *site) target(page, part string) string {
	s.t.Helper()
	found := regexp.MustCompile(`(?:href|action)="([^"]*` + regexp.QuoteMeta(part) + `[^"]*)"`).FindStringSubmatch(page)
	if found == nil {
		s.t.Fatalf("no link or form with %q in:\n%s", part, page)
	}
	return html.UnescapeString(found[1])
}

func TestDecideInThreadAndQueueRow(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, moe := s.person("Ann", "member", "chess"), s.person("Moe", "moderator", "chess")
	ticket := s.held(ann, "chess")
	s.ticketsAre(domain.TicketOpen, ticket)
	thread := s.target(s.pageShows(moe.Token(), "en", "/queue/"+ticket.ID.String(), "Joined", "1 post"), "/posts/")
	decide := s.target(s.pageShows(moe.Token(), "en", thread, "View ticket"), "/decide")
	s.equal("the author's buttons", strings.Contains(s.page(ann.Token(), thread), "/decide"), false)

	approve := url.Values{"outcome": {"approve"}}
	s.equal("another revision", s.redirect(moe.Token(), strings.Replace(decide, "revision=1", "revision=2", 1), approve), "")
	s.equal("after approving", s.redirect(moe.Token(), decide, approve), thread)
	s.ticketsAre(domain.TicketClosed, ticket)
	s.equal("after undoing", s.redirect(moe.Token(), "/queue/"+ticket.ID.String()+"/undo?back="+thread, url.Values{"id": {ticket.ID.String()}}), thread)
	s.ticketsAre(domain.TicketOpen, ticket)

	decide = s.target(s.pageShows(moe.Token(), "en", "/queue?space=chess", `class="buttons verdict"`), "/decide")
	s.equal("after rejecting", s.redirect(moe.Token(), decide, url.Values{"outcome": {"reject"}}), "/queue?space=chess")
	s.ticketsAre(domain.TicketClosed, ticket)
}

func TestBanSpammerWithoutTicket(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	sid, moe := s.person("Sid", "member", "chess"), s.person("Moe", "moderator", "chess")
	post := s.post(sid, "chess", "Cheap boards")
	thread := "/posts/" + post.ID.String()
	page := s.pageShows(moe.Token(), "en", thread, "Ban as spammer")
	profile := s.target(page, "/u/sid")
	s.pageShows(moe.Token(), "en", profile, "Ban as spammer", ">Ignore<", "No sanctions.")
	s.equal("a member's menu", strings.Contains(s.page(sid.Token(), thread), "Ban as spammer"), false)

	confirm := s.pageShows(moe.Token(), "en", s.target(page, "spammer=1"), ">Sid<", "1 post, 0 comments")
	s.equal("after the ban", s.redirect(moe.Token(), s.target(confirm, "spammer=1"), url.Values{"scope": {"space:chess"}}), thread)
	s.becomes(post, domain.Rejected)
	ban := must(s.Node.Services().Sanctions.SanctionsOf(s.ctx, sid.id))[0]
	s.equal("the space", ban.Space, "chess")
	s.equal("permanent", ban.Until.IsZero(), true)
	s.pageShows(moe.Token(), "en", profile, "in force")
}

func TestDecideOnProfile(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, moe := s.person("Ann", "member", "chess", "golf"), s.person("Moe", "moderator", "chess")
	gus := s.person("Gus", "moderator", "golf")
	s.post(ann, domain.FirstSpace, "Hello")
	ticket := s.held(ann, "chess")
	decide := s.target(s.pageShows(moe.Token(), "en", "/u/ann", "Held for review", "bit.ly"), "/decide")
	for who, token := range map[string]string{"the author": ann.Token(), "another space's moderator": gus.Token()} {
		s.equal(who, strings.Contains(s.page(token, "/u/ann"), "bit.ly"), false)
	}
	s.equal("after approving", s.redirect(moe.Token(), decide, url.Values{"outcome": {"approve"}}), "/u/ann")
	s.ticketsAre(domain.TicketClosed, ticket)
}

func TestReplyFormSaysThatTheCommentIsHeld(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, moe := s.person("Ann", "member", "chess"), s.person("Moe", "moderator", "chess")
	post := s.post(ann, "chess", "An opening")
	for text, held := range map[string]bool{shortened: true, "A quiet reply": false} {
		id := s.comment(ann, post.ID, text).ID.String()
		page, template, _ := strings.Cut(s.page(moe.Token(), "/posts/"+post.ID.String()+"?reply="+id), "<template>")
		const note = "replying does not publish it"
		s.equal("the note", strings.Contains(page, note), held)
		s.equal("the note in the script's form",
			strings.Contains(template, note) && strings.Contains(page, id+`" data-withheld`), held)
	}
}
