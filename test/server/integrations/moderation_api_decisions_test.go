package integrations_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestCallerDecision(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"), testserver.WithShards(2))
	game := s.Integration("chess")
	judge := s.Client(s.Key("chess", "judge").Key, "chess")
	hook := must(game.API.CreateWebhook(s.Ctx, client.NewWebhook{})).ID
	decide := func(id, decision string) (client.Verdict, error) {
		return judge.DecideExternal(s.Ctx, "chess", client.ExternalDecision{ID: id, Decision: decision, Reason: "Spam"})
	}

	game.Store("ada", "held", testserver.HeldText)
	game.Store("bo", "published", "Good game.")
	game.Store("cy", "ours", testserver.HeldText)
	held := s.TicketAboutExternal(domain.TicketHeld, "held")

	first := must(decide("held", "approve"))
	assert.Equal(t, "an approval: action", first.Action, "allow")
	assert.Equal(t, "an approval: by", first.By, "moderator")
	assert.Equal(t, "an approval: reason", first.Reason, "")
	assert.Equal(t, "the same again", must(decide("held", "approve")).Decision, first.Decision)
	s.WantTicketState(domain.TicketClosed, held)

	must(decide("published", "reject"))
	item := must(game.API.ExternalItem(s.Ctx, "chess", "bo", "published"))
	assert.Equal(t, "a removal: action", item.Action, "reject")
	assert.Equal(t, "a removal: reason", item.Reason, "Spam")
	assert.Equal(t, "a removal: restriction", item.Statement.Restriction, "removed")

	appeal := must(game.Appeal("bo", "published", "It was polite."))
	must(decide("published", "approve"))
	s.WantTicketState(domain.TicketClosed, client.Ticket{ID: appeal.ID})

	ours := game.Decide(s.TicketAboutExternal(domain.TicketHeld, "ours").ID, "cy", "ours", "reject", "reject")
	assert.Equal(t, "an echo of our decision", must(decide("ours", "reject")).Decision, ours.Decision)
	assert.Equal(t, "the events", game.HumanDecisions(hook),
		[]string{"held allow true", "ours reject false", "published allow true", "published reject true"})

	var n uint64
	for _, day := range must(s.In("chess", s.Operator).Statistics(s.Ctx, "day")).Periods {
		n += day.Decided
	}
	assert.Equal(t, "decisions in the statistics", n, 4)

	record := must(game.API.ExternalItem(s.Ctx, "chess", "bo", "published")).Tickets[0].ID
	s.Get(s.Operator.Token(), "/queue/"+record.String()).Want(200, "Decided in another system")

	assert.Equal(t, "an unknown item", testserver.StatusOf(decide("none", "reject")), 404)
	assert.Equal(t, "an unknown decision", testserver.StatusOf(decide("held", "spam")), 400)
	assert.Equal(t, "another space", testserver.StatusOf(s.Operator.DecideExternal(s.Ctx, "golf",
		client.ExternalDecision{ID: "held", Decision: "reject"})), 404)

	game.Store("di", "held", "The same ID.")
	assert.Equal(t, "an ambiguous ID", testserver.StatusOf(decide("held", "reject")), 409)

	must(judge.DecideExternal(s.Ctx, "chess",
		client.ExternalDecision{ID: "held", Decision: "reject", Author: client.ExternalPerson{ID: "di"}}))
	must(0, game.API.EraseExternalAuthor(s.Ctx, "chess", "di"))
	assert.Equal(t, "after the other author's erasure", must(decide("held", "approve")).Decision, first.Decision)

	must(0, game.API.DeleteExternalItem(s.Ctx, "chess", "ada", "held"))
	assert.Equal(t, "a deleted item", testserver.StatusOf(decide("held", "reject")), 404)
}

func TestCallerDecisionsTrainTheSpamRule(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	game := s.Integration("chess")

	for i := range 12 {
		// Decisions during a trial have no ticket.
		must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{Trial: new(i >= 6)}))
		for decision, format := range map[string]string{
			"reject":  "Zorblax runes in stock, whisper trader %c",
			"approve": "That gambit on board %c took us all evening",
		} {
			id := fmt.Sprint(decision, i)
			game.Store(id, id, fmt.Sprintf(format, 'a'+i))
			must(game.API.DecideExternal(s.Ctx, "chess",
				client.ExternalDecision{ID: id, Decision: decision, Reason: "Spam"}))
		}
	}

	s.Until("training finds all decisions", func() bool {
		r, _ := s.Operator.TrainSpam(s.Ctx, client.NewTraining{})
		return r.Spam == 12 && r.Legitimate == 12
	})
}
