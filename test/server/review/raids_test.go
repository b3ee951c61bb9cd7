package review_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// byNewcomer returns a stored item by an account that was just created.
func byNewcomer(id int, text string) client.JudgedText {
	return client.JudgedText{
		ID:     fmt.Sprint(id),
		Text:   text,
		Keep:   true,
		Author: client.Writer{ID: fmt.Sprint("raider-", id), CreatedAt: time.Now()},
	}
}

func TestStoryRaidOfExternalContent(t *testing.T) {
	t.Parallel()
	const (
		text   = "<b>Everyone</b> knows that the old committee closed the voting thread early, friend "
		copies = 55
	)
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	mo := s.MemberOf("moe", "moderator", "chess")
	golfer := s.MemberOf("gus", "moderator", "golf")

	var raid []client.JudgedText
	for i := range copies {
		raid = append(raid, byNewcomer(i, fmt.Sprint(text, i)))
	}

	wantActions := func(want string) {
		t.Helper()
		for _, v := range must(s.Operator.JudgeMany(s.Ctx, "chess", raid)) {
			assert.Equal(t, "the action of a copy", v.Action, want)
		}
	}

	must(s.Operator.JudgeMany(s.Ctx, "chess", raid)) // allows the first copies, until there are enough for a raid
	wantActions("hold")
	assert.Equal(t, "unknown age", must(s.Operator.Judge(s.Ctx, "chess", testserver.Item("old", text))).Action, "allow")
	assert.Equal(t, "another space", must(s.Operator.Judge(s.Ctx, "golf", raid[0])).Action, "allow")
	ticket := s.Ticket(func(t client.Ticket) bool { return t.Raid != nil && t.Raid.Copies == copies })
	assert.Equal(t, "open tickets", must(mo.CountTickets(s.Ctx)).Open["held"], 1)
	whole := must(mo.Ticket(s.Ctx, ticket.ID))
	assert.Equal(t, "copies", len(whole.Copies), copies)
	assert.Equal(t, "the excerpt begins with the text", strings.HasPrefix(whole.Excerpt, text), true)
	assert.Equal(t, "another space's moderator", testserver.StatusOf(golfer.Ticket(s.Ctx, ticket.ID)), 404)

	review := "/queue/" + ticket.ID.String()
	first := s.Get(mo.Token(), review).Want(200, "55 copies", "55 authors", "&lt;b&gt;Everyone", "copies=50").Body
	rest := s.Get(mo.Token(), review+"?copies=50").Want(200).Body
	assert.Equal(t, "authors shown", strings.Count(first+rest, ">raider-"), copies)
	s.Do(mo.Token(), "POST", review+"/decide", "outcome=reject&note=Go+away.").WantRedirect()
	wantActions("reject")
	assert.Equal(t, "reason", must(s.Operator.Judge(s.Ctx, "chess", raid[0])).Reason, "Go away.")
	s.Do(mo.Token(), "POST", review+"/undo", "").WantRedirect()
	wantActions("hold")
	must(mo.Decide(s.Ctx, ticket.ID, "", domain.OutcomeApprove, ""))
	wantActions("allow")
	assert.Equal(t, "a later copy", must(s.Operator.Judge(s.Ctx, "chess", byNewcomer(copies, text))).Action, "allow")
}

func TestLockdownOfASpace(t *testing.T) {
	t.Parallel()
	const (
		page   = "/moderation/lockdown?space=chess"
		banner = "all content from newcomers is held"
	)
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	mo := s.MemberOf("moe", "moderator", "chess")
	golfer := s.MemberOf("gus", "moderator", "golf")

	n := 0
	action := func(space string) string {
		n++
		return must(s.Operator.Judge(s.Ctx, space, byNewcomer(n, "Hello"))).Action
	}

	assert.Equal(t, "server-wide, by a space's moderator", testserver.StatusOf(mo.StartLockdown(s.Ctx, time.Hour)), 403)
	s.Do(mo.Token(), "POST", page, "minutes=10081").Want(400, "1 to 10080 minutes")
	s.Do(mo.Token(), "POST", page, "minutes=15").WantRedirect()
	assert.Equal(t, "in chess", []string{action("chess"), action("golf")}, []string{"hold", "allow"})
	s.Get(mo.Token(), page).Want(200, "End lockdown")
	s.Get(mo.Token(), "/queue").Want(200, banner)
	s.Get(golfer.Token(), "/queue").Want(200).Lacks(banner)

	must(s.Operator.StartLockdown(s.Ctx, time.Hour))
	s.Do(mo.Token(), "POST", page, "end=1").WantRedirect()
	assert.Equal(t, "server-wide", []string{action("chess"), action("golf")}, []string{"hold", "hold"})
	state := must(s.In("chess", mo).Lockdown(s.Ctx))
	assert.Equal(t, "state", []bool{state.Active, state.Until.IsZero(), state.ServerUntil.IsZero()},
		[]bool{true, true, false})
	s.Get(golfer.Token(), "/queue").Want(200, banner)
	must(0, s.Operator.EndLockdown(s.Ctx))
	assert.Equal(t, "ended", action("chess"), "allow")

	s.Do(s.Operator.Token(), "POST", "/moderation/lockdown/detection", "trustedDomains=docs.rs%0Anot+one").
		Want(400, "is not a valid domain", "docs.rs")
	s.Do(s.Operator.Token(), "POST", "/moderation/lockdown/detection", "trustedDomains=docs.rs").WantRedirect()
	d := must(s.Operator.RaidDetection(s.Ctx))
	assert.Equal(t, "detection is enabled", d.Enabled, false)
	assert.Equal(t, "trusted domains", d.TrustedDomains, []string{"docs.rs"})
}
