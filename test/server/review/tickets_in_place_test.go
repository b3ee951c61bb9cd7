package review_test

import (
	"net/url"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestDecideInThreadAndQueueRow(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("Ann", "member", "chess")
	moe := s.MemberOf("Moe", "moderator", "chess")

	ticket := s.HeldTicket(ann, "chess")
	s.WantTicketState(domain.TicketOpen, ticket)
	thread := s.Get(moe.Token(), "/queue/"+ticket.ID.String()).Want(200, "Joined", "1 post").Link("/posts/")
	decide := s.Get(moe.Token(), thread).Want(200, "View ticket").Link("/decide")
	s.Get(ann.Token(), thread).Want(200).Lacks("/decide")

	approve := url.Values{"outcome": {"approve"}}
	assert.Equal(t, "another revision", s.Do(moe.Token(), "POST",
		strings.Replace(decide, "revision=1", "revision=2", 1), approve.Encode()).Location(), "")
	assert.Equal(t, "after approving", s.Do(moe.Token(), "POST", decide, approve.Encode()).Location(), thread)
	s.WantTicketState(domain.TicketClosed, ticket)
	assert.Equal(t, "after undoing", s.Do(moe.Token(), "POST", "/queue/"+ticket.ID.String()+"/undo?back="+thread,
		url.Values{"id": {ticket.ID.String()}}.Encode()).Location(), thread)
	s.WantTicketState(domain.TicketOpen, ticket)

	decide = s.Get(moe.Token(), "/queue?space=chess").Want(200, `class="buttons verdict"`).Link("/decide")
	assert.Equal(t, "after rejecting", s.Do(moe.Token(), "POST", decide, "outcome=reject").Location(),
		"/queue?space=chess")
	s.WantTicketState(domain.TicketClosed, ticket)
}

func TestBanSpammerWithoutTicket(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	sid := s.MemberOf("Sid", "member", "chess")
	moe := s.MemberOf("Moe", "moderator", "chess")

	post := s.Post(sid, "chess", "Cheap boards")
	thread := "/posts/" + post.ID.String()
	page := s.Get(moe.Token(), thread).Want(200, "Ban as spammer")
	profile := page.Link("/u/sid")
	s.Get(moe.Token(), profile).Want(200, "Ban as spammer", ">Ignore<", "No sanctions.")
	s.Get(sid.Token(), thread).Want(200).Lacks("Ban as spammer")

	confirm := s.Get(moe.Token(), page.Link("spammer=1")).Want(200, ">Sid<", "1 post, 0 comments")
	assert.Equal(t, "after the ban",
		s.Do(moe.Token(), "POST", confirm.Link("spammer=1"), "scope=space:chess").Location(), thread)
	awaitPostStatus(s, post, domain.Rejected)
	ban := must(s.Node.Services().Sanctions.SanctionsOf(s.Ctx, sid.ID))[0]
	assert.Equal(t, "the space", ban.Space, "chess")
	assert.Equal(t, "permanent", ban.Until.IsZero(), true)
	s.Get(moe.Token(), profile).Want(200, "in force")
}

func TestDecideOnProfile(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ann := s.MemberOf("Ann", "member", "chess", "golf")
	moe := s.MemberOf("Moe", "moderator", "chess")
	gus := s.MemberOf("Gus", "moderator", "golf")

	s.Post(ann, domain.FirstSpace, "Hello")
	ticket := s.HeldTicket(ann, "chess")
	decide := s.Get(moe.Token(), "/u/ann").Want(200, "Held for review", "bit.ly").Link("/decide")
	for who, token := range map[string]string{"the author": ann.Token(), "another space's moderator": gus.Token()} {
		assert.Lacks(t, who, s.Get(token, "/u/ann").Want(200).Body, "bit.ly")
	}

	assert.Equal(t, "after approving", s.Do(moe.Token(), "POST", decide, "outcome=approve").Location(), "/u/ann")
	s.WantTicketState(domain.TicketClosed, ticket)
}

func TestReplyFormSaysThatTheCommentIsHeld(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("Ann", "member", "chess")
	moe := s.MemberOf("Moe", "moderator", "chess")

	post := s.Post(ann, "chess", "An opening")
	for text, held := range map[string]bool{testserver.HeldText: true, "A quiet reply": false} {
		id := s.Comment(ann, post.ID, text).ID.String()
		page, template,
			_ := strings.Cut(s.Get(moe.Token(), "/posts/"+post.ID.String()+"?reply="+id).Want(200).Body, "<template>")
		const note = "replying does not publish it"
		assert.Equal(t, "the note", strings.Contains(page, note), held)
		assert.Equal(t, "the note in the script's form", strings.Contains(template, note) &&
			strings.Contains(page, id+`" data-withheld`), held)
	}
}
