package spaces_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"ticketing/client"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

// ownRule lets the server's version of a plugin judge in a space, with a config of the space's.
func (s *site) ownRule(space, name, config string) {
	change := client.RuleChange{Active: must(s.Operator.Rule(s.ctx, name)).Active, Config: []byte(config)}
	must(s.as(s.Operator.Token(), space).SetRule(s.ctx, name, "", change))
}

func line(id, text string) client.JudgedText {
	return client.JudgedText{ID: id, Text: text, Author: client.Writer{ID: "by-" + id}}
}

// A space's operators give it rules and lists beside the server's, which only the server's operators switch off.
func TestStoryRulesOfASpace(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, ola := s.person("ada", "member", "chess", "golf"), s.as(s.person("ola", "operator", "chess").Token(), "chess")
	server := must(s.Operator.Rule(s.ctx, "blocklist"))
	change := client.RuleChange{Active: server.Active, Config: []byte(`{"mach":[]}`)}
	s.equal("a bad config", statusOf(ola.SetRule(s.ctx, "blocklist", "", change)), 400)
	change.Config = []byte(`{"match":[{"label":"rude","action":"reject","words":["patzer"]}]}`)
	change.Limits = &domain.RuleLimits{Fuel: 200_000_000}
	s.equal("more fuel", statusOf(ola.SetRule(s.ctx, "blocklist", "", change)), 400)
	change.Limits = nil
	must(ola.SetRule(s.ctx, "blocklist", "", change))
	n := 0
	action := func(space, text string) string {
		n++
		return must(s.Operator.Judge(s.ctx, space, line(strconv.Itoa(n), text))).Action
	}
	v := must(ola.Judge(s.ctx, "chess", line("a", "Él is a Patzer, 😀 patzer")))
	s.equal("verdict", []any{v.Action, v.Hits, v.Places}, "[reject [Patzer patzer] [{text 8 14} {text 18 24}]]")
	s.equal("elsewhere", action("golf", "A patzer moves."), "allow")
	s.equal("a post", s.post(ada, "chess", "A patzer moves").Status, domain.Rejected)
	s.equal("the server's rule", must(s.Operator.Rule(s.ctx, "blocklist")).ETag, server.ETag)

	long := make([]string, 10_000)
	for i := range long {
		long[i] = "blunder" + strconv.Itoa(i)
	}
	must(s.as(s.key("chess", "rules").Key, "").ChangeRuleList(s.ctx, "blocklist",
		client.RuleListChange{Mode: "add", Entries: long}))
	s.equal("a long list", action("chess", "What a blunder9999."), "reject")
	stored := `{"words":"` + domain.DigestOf(domain.ListText(append([]string{"patzer"}, long...))).String() + `"}`
	change.Config = []byte(`{"match":[` + strings.Repeat(stored+",", 9) + stored + `]}`)
	s.equal("ten times that", statusOf(ola.SetRule(s.ctx, "blocklist", "*", change)), 400)
	_, tried := s.request(ola.Token(), "POST", "/api/rules/blocklist/try?space=chess",
		`{"text":"Hello.","config":`+string(change.Config)+`}`)
	s.equal("nor is it tried: "+tried, strings.Contains(tried, "stored lists of a space"), true)
	must(ola.Rollback(s.ctx, "blocklist", ""))
	s.equal("rolled back", action("chess", "What a blunder9999."), "allow")

	off := domain.SpaceChange{Without: &[]string{"blocklist", "spam"}}
	s.equal("the server's rules judge", action("chess", shortened), "hold")
	s.equal("the space switches them off", statusOf(ola.ChangeSpace(s.ctx, "chess", off)), 403)
	must(s.Operator.ChangeSpace(s.ctx, "chess", off))
	s.equal("without them", []string{action("chess", shortened), action("golf", shortened)}, "[allow hold]")
	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{Without: &[]string{}}))
	s.equal("with them again", action("chess", shortened), "hold")

	const again = "Who is coming to the summer party on Saturday, and who brings the salad?"
	s.until("the rules remember it", func() bool { return s.post(ada, "chess", again).Status != domain.Approved })
	for _, space := range []string{"golf", ""} {
		s.equal("their memory in "+space, s.post(ada, space, again).Status, domain.Approved)
	}
}

func TestTextsOfOtherSystems(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	game := s.as(s.key("chess", "judge", "moderate").Key, "")

	texts := make([]client.JudgedText, 300)
	for i := range texts {
		texts[i] = line(strconv.Itoa(i), []string{"Good game.", shortened, blatantSpam}[i%3])
	}
	for i, v := range must(game.JudgeMany(s.ctx, "chess", texts)) {
		s.equal("in a batch", []string{v.ID, v.Action}, []string{texts[i].ID, []string{"allow", "hold", "reject"}[i%3]})
	}

	text := line("staff", shortened)
	text.Author.Roles = []string{"subscriber", "Moderator"}
	s.equal("by staff", must(game.Judge(s.ctx, "chess", text)).Action, "allow")

	text = line("kept", shortened)
	text.Keep, text.Parent = true, client.Answered{ID: "0", Text: "Where is it?"}
	must(game.Judge(s.ctx, "chess", text))
	ticket := s.ticket(func(t client.Ticket) bool { return t.Outside.ID == "kept" })
	s.equal("context", ticket.Outside.Parent, text.Parent)
	must(game.Decide(s.ctx, ticket.ID, "", "reject", "No."))
	s.equal("the ticket's decisions", len(must(game.Ticket(s.ctx, ticket.ID)).Decisions), 2)
	text.Revision, text.Text = 2, "Good game."
	s.equal("a person's decision stands", must(game.Judge(s.ctx, "chess", text)).Action, "hold")

	for i := range texts { // whether the time is up or not, each is judged
		texts[i].Keep, texts[i].TimeoutMs, texts[i].OnTimeout = true, 1, "allow"
	}
	must(game.JudgeMany(s.ctx, "chess", texts))
	s.until("all items are evaluated in the background", func() bool {
		return must(game.CountTickets(s.ctx)).Open["held"] == 101
	})

	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{TextsPerMinute: new(2)}))
	s.equal("more than a minute's", statusOf(game.JudgeMany(s.ctx, "chess", texts[:3])), 400)
	must(game.JudgeMany(s.ctx, "chess", texts[:2]))
	for space, want := range map[string]int{"chess": 429, "golf": 201} {
		status, _ := s.request(s.Operator.Token(), "POST", "/api/posts", `{"title":"a","body":"b","space":"`+space+`"}`)
		s.equal("one more in "+space, status, want)
	}
}

// What is older than its space keeps it leaves tickets, evidence and the page for appeals. Other spaces keep theirs.
func TestRetention(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	text := line("1", shortened)
	text.Keep, text.Author.Name, text.Parent = true, "Kim Lee", client.Answered{ID: "0", Text: "Where is it?"}
	tickets := map[string]domain.ID{}
	for _, one := range []string{"chess open", "chess closed", "golf open"} {
		text.ID, text.Author.ID = one, one
		must(s.Operator.Judge(s.ctx, strings.Fields(one)[0], text))
		tickets[one] = s.ticket(func(t client.Ticket) bool { return t.Outside.ID == one }).ID
	}
	must(s.Operator.Decide(s.ctx, tickets["chess closed"], "", "approve", ""))
	text.ID, text.Text = "rejected", blatantSpam
	appeal := strings.TrimPrefix(must(s.Operator.Judge(s.ctx, "chess", text)).Appeal, s.URL)
	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{RetentionDays: new(30)}))
	for _, after := range []struct{ days, status int }{{29, 200}, {31, 404}} {
		must(0, s.Node.Services().Moderation.(moderation.Client).Expire(s.ctx, time.Now().AddDate(0, 0, after.days)))
		status, _ := s.request("", "GET", appeal, "")
		s.equal("the page for an appeal", status, after.status)
	}
	has := func(path string) bool {
		status, page := s.request(s.Operator.Token(), "GET", path, "")
		s.equal(path, status, 200)
		return strings.Contains(page, "bit.ly") || strings.Contains(page, "Kim Lee") || strings.Contains(page, "Where is it")
	}
	s.until("the tickets have lost it", func() bool { return !has("/api/tickets?space=chess") })
	for one, id := range tickets {
		s.equal(one, has("/queue/"+id.String()+"?space=chess") || has("/api/tickets/"+id.String()), one == "golf open")
	}
	s.equal("what waited", must(s.Operator.Ticket(s.ctx, tickets["chess open"])).Outcome, "withdrawn")
	s.equal("undoing what is gone", statusOf(s.Operator.Undo(s.ctx, tickets["chess closed"])), 409)
}
