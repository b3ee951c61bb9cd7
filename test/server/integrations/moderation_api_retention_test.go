package integrations_test

import (
	"strconv"
	"strings"
	"testing"

	"ticketing/actors/moderation"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// blatantSpam is a text that the built-in rules reject.
const blatantSpam = "Check out my channel http://spam.example and SUBSCRIBE!!!"

func TestTextsOfOtherSystems(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	game := s.Client(s.Key("chess", "judge", "moderate").Key, "")

	texts := make([]client.JudgedText, 300)
	for i := range texts {
		texts[i] = testserver.Item(strconv.Itoa(i), []string{"Good game.", testserver.HeldText, blatantSpam}[i%3])
	}
	for i, v := range must(game.JudgeMany(s.Ctx, "chess", texts)) {
		assert.Equal(t, "in a batch", []string{v.ID, v.Action},
			[]string{texts[i].ID, []string{"allow", "hold", "reject"}[i%3]})
	}

	text := testserver.Item("staff", testserver.HeldText)
	text.Author.Roles = []string{"subscriber", "Moderator"}
	assert.Equal(t, "by staff", must(game.Judge(s.Ctx, "chess", text)).Action, "allow")

	text = testserver.Item("kept", testserver.HeldText)
	text.Keep = true
	text.Parent = client.Answered{ID: "0", Text: "Where is it?"}
	must(game.Judge(s.Ctx, "chess", text))
	ticket := s.Ticket(func(t client.Ticket) bool { return t.Outside.ID == "kept" })
	assert.Equal(t, "context", ticket.Outside.Parent, text.Parent)
	must(game.Decide(s.Ctx, ticket.ID, "", "reject", "No."))
	assert.Equal(t, "the ticket's decisions", len(must(game.Ticket(s.Ctx, ticket.ID)).Decisions), 2)
	text.Revision = 2
	text.Text = "Good game."
	assert.Equal(t, "an edit after a moderator's rejection", must(game.Judge(s.Ctx, "chess", text)).Action, "hold")

	for i := range texts { // an item is evaluated even after its timeout
		texts[i].Keep = true
		texts[i].TimeoutMs = 1
		texts[i].OnTimeout = "allow"
	}
	must(game.JudgeMany(s.Ctx, "chess", texts))
	s.Until("all items are evaluated in the background", func() bool {
		return must(game.CountTickets(s.Ctx)).Open["held"] == 101
	})

	must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{TextsPerMinute: new(2)}))
	assert.Equal(t, "a batch above the rate limit", testserver.StatusOf(game.JudgeMany(s.Ctx, "chess", texts[:3])), 400)
	must(game.JudgeMany(s.Ctx, "chess", texts[:2]))
	for space, want := range map[string]int{"chess": 429, "golf": 201} {
		s.Do(s.Operator.Token(), "POST", "/api/posts", `{"title":"a","body":"b","space":"`+space+`"}`).Want(want)
	}
}

// After a space's retention period, content is gone from tickets, evidence and appeal pages. Other spaces keep theirs.
func TestRetention(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	text := testserver.Item("1", testserver.HeldText)
	text.Keep = true
	text.Author.Name = "Kim Lee"
	text.Parent = client.Answered{ID: "0", Text: "Where is it?"}

	tickets := map[string]domain.ID{}
	for _, name := range []string{"chess open", "chess closed", "golf open"} {
		text.ID = name
		text.Author.ID = name
		must(s.Operator.Judge(s.Ctx, strings.Fields(name)[0], text))
		tickets[name] = s.Ticket(func(t client.Ticket) bool { return t.Outside.ID == name }).ID
	}
	must(s.Operator.Decide(s.Ctx, tickets["chess closed"], "", "approve", ""))

	text.ID = "rejected"
	text.Text = blatantSpam
	appeal := strings.TrimPrefix(must(s.Operator.Judge(s.Ctx, "chess", text)).Appeal, s.URL)
	must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{RetentionDays: new(30)}))
	for _, after := range []struct{ days, status int }{{29, 200}, {31, 404}} {
		must(0, s.Node.Services().Moderation.(moderation.Client).Expire(s.Ctx, s.Now().AddDate(0, 0, after.days)))
		s.Get("", appeal).Want(after.status)
	}

	showsContent := func(path string) bool {
		page := s.Get(s.Operator.Token(), path).Want(200).Body
		return strings.Contains(page, "bit.ly") || strings.Contains(page, "Kim Lee") ||
			strings.Contains(page, "Where is it")
	}
	s.Until("the content is erased from the tickets", func() bool { return !showsContent("/api/tickets?space=chess") })
	for name, id := range tickets {
		shown := showsContent("/queue/"+id.String()+"?space=chess") || showsContent("/api/tickets/"+id.String())
		assert.Equal(t, name+" shows its content", shown, name == "golf open")
	}

	assert.Equal(t, "the outcome of the open ticket",
		must(s.Operator.Ticket(s.Ctx, tickets["chess open"])).Outcome, "withdrawn")
	assert.Equal(t, "undoing a decision on expired content",
		testserver.StatusOf(s.Operator.Undo(s.Ctx, tickets["chess closed"])), 409)
}
