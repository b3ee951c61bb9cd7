package spaces_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// decideAbout has a moderator decide about n texts, which were written for this test. The space holds them for a word.
func (s *site) decideAbout(n int, format, outcome, note string) {
	for i := range n {
		text := fmt.Sprintf(format, 'a'+i)
		item := line(fmt.Sprintf("%x", domain.Hash64([]byte(text))), text)
		item.Keep = true
		must(s.Operator.Judge(s.ctx, "chess", item))
		t := s.ticket(func(t client.Ticket) bool { return t.Outside != nil && t.Outside.ID == item.ID })
		must(s.Operator.Decide(s.ctx, t.ID, "", outcome, note))
	}
	s.equal("open tickets", len(s.openTickets()), 0)
}

func TestTrainSpam(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op, token := s.Operator, s.Operator.Token()
	s.ownRule("chess", "blocklist", `{"match":[{"action":"hold","words":["gambit"]}]}`)
	status, page := s.request(token, "POST", "/plugins/spam/train", "")
	s.equal("training without decisions", status, 409)
	s.contains("the page", page, "Found 0 and 0")

	s.decideAbout(12, "Zorblax <gambit> runes in stock, whisper trader %c", "reject", "This is advertising.")
	s.decideAbout(12, "That gambit on board %c took us all evening", "approve", "")
	s.decideAbout(2, "Only a turnip plays gambit %c", "reject", "This is hurtful to somebody.")
	change := new(s.rule("spam")).Change()
	change.Config = []byte(`{"hold":30}`) // as an operator has left it: without the model
	before := must(op.SetRule(s.ctx, "spam", s.rule("spam").ETag, change))

	r := must(op.TrainSpam(s.ctx, client.NewTraining{}))
	s.equal("the report", []any{r.Spam, r.Legitimate, r.Unused, r.Better, r.Gains.Count, r.Losses.Count},
		"[12 12 2 true 12 0]")
	_, page = s.request(token, "POST", "/plugins/spam/train", "")
	s.contains("the report", page, "The new filter is better", "Gains: 12", "&lt;gambit&gt;", "Test without effect")
	s.equal("the rule after a report", s.rule("spam").ETag, before.ETag)

	status, _ = s.request(token, "POST", "/plugins/spam/train", "shadow=1")
	s.equal("starting the shadow", status, 303)
	const spam = "zorblax runes in stock, whisper me"
	s.equal("with the shadow", must(op.Judge(s.ctx, "golf", line("a", spam))).Action, "allow")
	change = new(s.rule("spam")).Change()
	change.Active, change.Config, change.Shadow = change.Shadow.Digest, change.Shadow.Config, nil
	must(op.SetRule(s.ctx, "spam", s.rule("spam").ETag, change))
	s.equal("with the new model", must(op.Judge(s.ctx, "golf", line("b", spam))).Action, "hold")

	r = must(op.TrainSpam(s.ctx, client.NewTraining{Shadow: true}))
	s.equal("without new decisions", []any{r.After.Total(), r.Better, r.Shadow}, "[0 false ]")
}
