package spaces_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

// byNewcomer returns a stored item by an account that was just created.
func byNewcomer(id int, text string) client.JudgedText {
	return client.JudgedText{ID: fmt.Sprint(id), Text: text, Keep: true,
		Author: client.Writer{ID: fmt.Sprint("raider-", id), CreatedAt: time.Now()}}
}

func (s *site) pageSays(by person, method, path, form string, status int, parts ...string) string {
	s.t.Helper()
	got, page := s.request(by.Token(), method, path, form)
	s.equal(method+" "+path, got, status)
	for _, part := range parts {
		if !strings.Contains(page, part) {
			s.t.Errorf("%s %s does not say %q: %s", method, path, part, page)
		}
	}
	return page
}

func TestStoryRaidOfExternalContent(t *testing.T) {
	t.Parallel()
	const text, copies = "<b>Everyone</b> knows that the old committee closed the voting thread early, friend ", 55
	s := newSite(t)
	mo, golfer := s.person("moe", "moderator", "chess"), s.person("gus", "moderator", "golf")
	var raid []client.JudgedText
	for i := range copies {
		raid = append(raid, byNewcomer(i, fmt.Sprint(text, i)))
	}
	actions := func(want string) {
		t.Helper()
		for _, v := range must(s.Operator.JudgeMany(s.ctx, "chess", raid)) {
			s.equal("the action of a copy", v.Action, want)
		}
	}
	must(s.Operator.JudgeMany(s.ctx, "chess", raid)) // allows the first copies, until there are enough for a raid
	actions("hold")
	s.equal("unknown age", must(s.Operator.Judge(s.ctx, "chess", line("old", text))).Action, "allow")
	s.equal("another space", must(s.Operator.Judge(s.ctx, "golf", raid[0])).Action, "allow")
	ticket := s.ticket(func(t client.Ticket) bool { return t.Raid != nil && t.Raid.Copies == copies })
	s.equal("open tickets", must(mo.CountTickets(s.ctx)).Open["held"], 1)
	whole := must(mo.Ticket(s.ctx, ticket.ID))
	s.equal("the case", []any{len(whole.Copies), strings.HasPrefix(whole.Excerpt, text)}, []any{copies, true})
	s.equal("another space's moderator", statusOf(golfer.Ticket(s.ctx, ticket.ID)), 404)

	review := "/queue/" + ticket.ID.String()
	first := s.pageSays(mo, "GET", review, "", 200, "55 copies", "55 authors", "&lt;b&gt;Everyone", "copies=50")
	rest := s.pageSays(mo, "GET", review+"?copies=50", "", 200)
	s.equal("authors shown", strings.Count(first+rest, ">raider-"), copies)
	s.pageSays(mo, "POST", review+"/decide", "outcome=reject&note=Go+away.", 303)
	actions("reject")
	s.equal("reason", must(s.Operator.Judge(s.ctx, "chess", raid[0])).Reason, "Go away.")
	s.pageSays(mo, "POST", review+"/undo", "", 303)
	actions("hold")
	must(mo.Decide(s.ctx, ticket.ID, "", domain.OutcomeApprove, ""))
	actions("allow")
	s.equal("a later copy", must(s.Operator.Judge(s.ctx, "chess", byNewcomer(copies, text))).Action, "allow")
}

func TestLockdownOfASpace(t *testing.T) {
	t.Parallel()
	const page, banner = "/moderation/lockdown?space=chess", "all content from newcomers is held"
	s := newSite(t)
	mo, golfer := s.person("moe", "moderator", "chess"), s.person("gus", "moderator", "golf")
	op, n := person{Client: s.Operator}, 0
	action := func(space string) string {
		n++
		return must(s.Operator.Judge(s.ctx, space, byNewcomer(n, "Hello"))).Action
	}
	s.equal("server-wide, by a space's moderator", statusOf(mo.StartLockdown(s.ctx, time.Hour)), 403)
	s.pageSays(mo, "POST", page, "minutes=10081", 400, "1 to 10080 minutes")
	s.pageSays(mo, "POST", page, "minutes=15", 303)
	s.equal("in chess", []string{action("chess"), action("golf")}, "[hold allow]")
	s.pageSays(mo, "GET", page, "", 200, "End lockdown")
	s.pageSays(mo, "GET", "/queue", "", 200, banner)
	s.equal("shown elsewhere", strings.Contains(s.pageSays(golfer, "GET", "/queue", "", 200), banner), false)

	must(s.Operator.StartLockdown(s.ctx, time.Hour))
	s.pageSays(mo, "POST", page, "end=1", 303)
	s.equal("server-wide", []string{action("chess"), action("golf")}, "[hold hold]")
	state := must(s.as(mo.Token(), "chess").Lockdown(s.ctx))
	s.equal("state", []bool{state.Active, state.Until.IsZero(), state.ServerUntil.IsZero()}, "[true true false]")
	s.pageSays(golfer, "GET", "/queue", "", 200, banner)
	must(0, s.Operator.EndLockdown(s.ctx))
	s.equal("ended", action("chess"), "allow")

	s.pageSays(op, "POST", "/moderation/lockdown/detection", "trustedDomains=docs.rs%0Anot+one", 400,
		"is not a valid domain", "docs.rs")
	s.pageSays(op, "POST", "/moderation/lockdown/detection", "trustedDomains=docs.rs", 303)
	d := must(s.Operator.RaidDetection(s.ctx))
	s.equal("detection", []any{d.Enabled, d.TrustedDomains}, "[false [docs.rs]]")
}
