package spaces_test

import (
	"fmt"
	"slices"
	"testing"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
)

// decidedEvents describes a webhook's item.decided events that moderators caused.
func (g game) decidedEvents(hook domain.ID) (events []string) {
	for _, e := range must(g.api.WebhookEvents(g.ctx, hook, 0, client.Page{Limit: 100})).Items {
		if d := e.Event.Data; e.Event.Type == domain.HookItemDecided && d.By == "moderator" {
			events = append(events, fmt.Sprint(d.Item.ID, " ", d.Action, " ", d.Caller))
		}
	}
	slices.Sort(events)
	return events
}

func TestCallerDecision(t *testing.T) {
	t.Parallel()
	s := newSite(t, func(c *config.Config) { c.Shards = 2 })
	g, judge := s.game("chess"), s.as(s.key("chess", "judge").Key, "chess")
	hook := must(g.api.CreateWebhook(s.ctx, client.NewWebhook{})).ID
	decide := func(id, decision string) (client.Verdict, error) {
		return judge.DecideExternal(s.ctx, "chess", client.ExternalDecision{ID: id, Decision: decision, Reason: "Spam"})
	}
	g.say("ada", "held", shortened)
	g.say("bo", "published", "Good game.")
	g.say("cy", "ours", shortened)
	held := s.ticketFor(domain.TicketHeld, "held")

	first := must(decide("held", "approve"))
	s.equal("an approval", []any{first.Action, first.By, first.Reason}, "[allow moderator ]")
	s.equal("the same again", must(decide("held", "approve")).Decision, first.Decision)
	s.ticketsAre(domain.TicketClosed, held)
	must(decide("published", "reject"))
	item := must(g.api.ExternalItem(s.ctx, "chess", "bo", "published"))
	s.equal("a removal", []any{item.Action, item.Reason, item.Statement.Restriction}, "[reject Spam removed]")
	appeal := must(g.appeal("bo", "published", "It was polite."))
	must(decide("published", "approve"))
	s.ticketsAre(domain.TicketClosed, client.Ticket{ID: appeal.ID})
	ours := g.decide(s.ticketFor(domain.TicketHeld, "ours").ID, "cy", "ours", "reject", "reject")
	s.equal("an echo of our decision", must(decide("ours", "reject")).Decision, ours.Decision)
	s.equal("the events", g.decidedEvents(hook),
		"[held allow true ours reject false published allow true published reject true]")
	var n uint64
	for _, day := range must(g.as(s.Operator.Token(), "chess").Statistics(s.ctx, "day")).Periods {
		n += day.Decided
	}
	s.equal("decisions in the statistics", n, 4)
	record := must(g.api.ExternalItem(s.ctx, "chess", "bo", "published")).Tickets[0].ID
	s.expect(s.Operator.Token(), "GET", "/queue/"+record.String(), "", 200, "Decided in another system")

	s.equal("an unknown item", statusOf(decide("none", "reject")), 404)
	s.equal("an unknown decision", statusOf(decide("held", "spam")), 400)
	s.equal("another space", statusOf(s.Operator.DecideExternal(s.ctx, "golf",
		client.ExternalDecision{ID: "held", Decision: "reject"})), 404)
	g.say("di", "held", "The same ID.")
	s.equal("an ambiguous ID", statusOf(decide("held", "reject")), 409)
	must(judge.DecideExternal(s.ctx, "chess",
		client.ExternalDecision{ID: "held", Decision: "reject", Author: client.ExternalPerson{ID: "di"}}))
	must(0, g.api.EraseExternalAuthor(s.ctx, "chess", "di"))
	s.equal("after the other author's erasure", must(decide("held", "approve")).Decision, first.Decision)
	must(0, g.api.DeleteExternalItem(s.ctx, "chess", "ada", "held"))
	s.equal("a deleted item", statusOf(decide("held", "reject")), 404)
}

func TestCallerDecisionsTrainTheSpamRule(t *testing.T) {
	t.Parallel()
	g := newSite(t).game("chess")
	for i := range 12 {
		g.setTrial(i >= 6) // these decisions have no ticket
		for decision, format := range map[string]string{"reject": "Zorblax runes in stock, whisper trader %c",
			"approve": "That gambit on board %c took us all evening"} {
			id := fmt.Sprint(decision, i)
			g.say(id, id, fmt.Sprintf(format, 'a'+i))
			must(g.api.DecideExternal(g.ctx, "chess",
				client.ExternalDecision{ID: id, Decision: decision, Reason: "Spam"}))
		}
	}
	g.until("training finds all decisions", func() bool {
		r, _ := g.Operator.TrainSpam(g.ctx, client.NewTraining{})
		return r.Spam == 12 && r.Legitimate == 12
	})
}
