package rules_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// decideHeldTexts stores n texts that the space chess holds for a word, and closes their tickets.
func decideHeldTexts(s *testserver.Site, n int, format, outcome, note string) {
	for i := range n {
		text := fmt.Sprintf(format, 'a'+i)
		item := testserver.Item(fmt.Sprintf("%x", domain.Hash64([]byte(text))), text)
		item.Keep = true
		must(s.Operator.Judge(s.Ctx, "chess", item))
		t := s.Ticket(func(t client.Ticket) bool { return t.Outside != nil && t.Outside.ID == item.ID })
		must(s.Operator.Decide(s.Ctx, t.ID, "", outcome, note))
	}
	assert.Equal(s.T, "open tickets", len(s.OpenTickets()), 0)
}

func TestTrainSpam(t *testing.T) {
	shortrun.Skip(t, "trains a model")
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	op := s.Operator
	token := s.Operator.Token()
	s.ConfigurePlugin("chess", "blocklist", `{"match":[{"action":"hold","words":["gambit"]}]}`)
	s.Do(token, "POST", "/plugins/spam/train", "").Want(409, "Found 0 and 0")

	decideHeldTexts(s, 12, "Zorblax <gambit> runes in stock, whisper trader %c", "reject", "This is advertising.")
	decideHeldTexts(s, 12, "That gambit on board %c took us all evening", "approve", "")
	decideHeldTexts(s, 2, "Only a turnip plays gambit %c", "reject", "This is hurtful to somebody.")
	change := new(serverRule(s, "spam")).Change()
	change.Config = []byte(`{"hold":30}`) // as an operator has left it: without the model
	before := must(op.SetRule(s.Ctx, "spam", serverRule(s, "spam").ETag, change))

	r := must(op.TrainSpam(s.Ctx, client.NewTraining{}))
	assert.Equal(t, "the report: spam", r.Spam, 12)
	assert.Equal(t, "the report: legitimate", r.Legitimate, 12)
	assert.Equal(t, "the report: unused", r.Unused, 2)
	assert.Equal(t, "the report: better", r.Better, true)
	assert.Equal(t, "the report: gains", r.Gains.Count, 12)
	assert.Equal(t, "the report: losses", r.Losses.Count, 0)
	s.Do(token, "POST", "/plugins/spam/train", "").
		Want(200, "The new filter is better", "Gains: 12", "&lt;gambit&gt;", "Start a shadow")
	assert.Equal(t, "the rule after a report", serverRule(s, "spam").ETag, before.ETag)

	s.Do(token, "POST", "/plugins/spam/train", "shadow=1").WantRedirect()
	const spam = "zorblax runes in stock, whisper me"
	assert.Equal(t, "with the shadow", must(op.Judge(s.Ctx, "golf", testserver.Item("a", spam))).Action, "allow")

	change = new(serverRule(s, "spam")).Change()
	change.Active = change.Shadow.Digest
	change.Config = change.Shadow.Config
	change.Shadow = nil
	must(op.SetRule(s.Ctx, "spam", serverRule(s, "spam").ETag, change))
	assert.Equal(t, "with the new model", must(op.Judge(s.Ctx, "golf", testserver.Item("b", spam))).Action, "hold")

	r = must(op.TrainSpam(s.Ctx, client.NewTraining{Shadow: true}))
	assert.Equal(t, "without new decisions: after total", r.After.Total(), 0)
	assert.Equal(t, "without new decisions: better", r.Better, false)
	assert.Equal(t, "without new decisions: shadow", r.Shadow, "")
}
