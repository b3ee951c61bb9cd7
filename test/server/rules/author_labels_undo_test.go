package rules_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestApprovalEndsTheLabelsOfAllRevisions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	adas := client.AuthorLabelFilter{User: ada.ID}
	s.SetRules("chess", testserver.WordRule("radish", "hold", labelsWith("watch")),
		testserver.WordRule("turnip", "review", labelsWith("queued")), testserver.WordRule("leek", "hold"),
		testserver.WordRule("onion", "reject"))

	edited := s.Post(ada, "chess", "A radish for lunch")
	must(ada.EditPost(s.Ctx, edited.ID, "*", "Lunch", "A leek for lunch"))
	wantLabels(s, "chess", adas, "watch")
	ticket := s.TicketAbout(edited.ID)
	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	wantLabels(s, "chess", adas)
	must(s.Operator.Undo(s.Ctx, ticket.ID))
	wantLabels(s, "chess", adas, "watch")

	must(ada.EditPost(s.Ctx, edited.ID, "*", "Lunch", "An onion for lunch"))
	appeal := must(ada.Appeal(s.Ctx, domain.KindPost, edited.ID, "It is a vegetable."))
	must(s.Operator.Decide(s.Ctx, appeal.ID, "*", "approve", ""))
	wantLabels(s, "chess", adas)

	first := s.Post(ada, "chess", "One turnip is enough")
	second := s.Post(ada, "chess", "How do I store a turnip?")
	must(ada.EditPost(s.Ctx, second.ID, "*", "Storage", "How long does a turnip keep?"))
	s.Decide(first.ID, "approve", "")
	wantLabels(s, "chess", adas, "queued")
	ticket = s.TicketAbout(second.ID)
	s.Do(s.Operator.Token(), "POST", "/api/tickets/decide", `{"outcome":"approve","ids":["`+ticket.ID.String()+`"]}`).
		Want(200)
	wantLabels(s, "chess", adas)
	must(s.Operator.Undo(s.Ctx, ticket.ID))
	wantLabels(s, "chess", adas, "queued")

	judgeByKim(s, "1", "A radish")
	edit := client.JudgedText{ID: "1", Keep: true, Revision: 2, Text: "A leek", Author: client.Writer{ID: "kim"}}
	must(s.Operator.Judge(s.Ctx, "chess", edit))
	must(s.Operator.DecideExternal(s.Ctx, "chess", client.ExternalDecision{ID: "1", Decision: "approve"}))
	wantLabels(s, "chess", kimsLabels)
}

func TestKeepingAPublishedRevisionLeavesTheLabelOfAHeldEdit(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	s.SetRules("", testserver.WordRule("radish", "hold", labelsWith("watch")), testserver.WordRule("turnip", "review"))

	p := s.Post(ada, "", "A turnip for lunch")
	queued := s.TicketAbout(p.ID)
	must(ada.EditPost(s.Ctx, p.ID, "*", "Lunch", "A radish for lunch"))
	must(s.Operator.Decide(s.Ctx, queued.ID, "*", "approve", ""))
	wantLabels(s, "", client.AuthorLabelFilter{User: ada.ID}, "watch")
}

// wantKimsItems checks the verdicts about items that judgeByKim has stored.
func wantKimsItems(s *testserver.Site, action string, ids ...string) {
	s.T.Helper()
	for _, id := range ids {
		assert.Equal(s.T, "item "+id, must(s.Operator.ExternalItem(s.Ctx, "chess", "kim", id)).Action, action)
	}
}

// restoreRule restores what a builder rule has stopped, and checks that the preview has predicted the result.
func restoreRule(s *testserver.Site, name string, published int) domain.Recall {
	s.T.Helper()
	operator := s.In("chess", s.Operator)
	filter := domain.RecallFilter{Rule: "conditions", Name: name}
	assert.Equal(s.T, "the preview", must(operator.PreviewRecall(s.Ctx, filter)).Publish, published)

	r := must(operator.StartRecall(s.Ctx, filter))
	assert.Equal(s.T, "the published items", s.AwaitRecall(operator, r).Published, published)
	return r
}

func TestRestoreCoversWhatItsLabelsStopped(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	operator := s.In("chess", s.Operator)
	escalate := `{"name":"escalate","action":"reject",` + labelsWith("repeat") +
		`"when":{"field":"author.labels","op":"includes","value":["watch"]}}`
	kept := []string{escalate, onLabel("repeat", "reject"), testserver.WordRule("pills", "reject")}
	s.SetRules("chess", append(kept, testserver.WordRule("radish", "reject", labelsWith("watch")))...)

	judgeByKim(s, "1", "A radish")
	morning := judgeByKim(s, "2", "Good morning")
	judgeByKim(s, "3", "Good evening")
	judgeByKim(s, "4", "Blue pills")
	restoreRule(s, "", 0)
	wantLabels(s, "chess", kimsLabels, "repeat", "watch")

	s.SetRules("chess", kept...)
	r := restoreRule(s, "radish", 3)
	wantKimsItems(s, "allow", "1", "2", "3")
	wantKimsItems(s, "reject", "4")
	wantLabels(s, "chess", kimsLabels)
	s.WantSameReplay(morning.Decision)
	s.WantSameReplay(must(s.Operator.ExternalItem(s.Ctx, "chess", "kim", "2")).Decision)

	s.AwaitRecall(operator, must(operator.UndoRecall(s.Ctx, r.ID)))
	wantKimsItems(s, "reject", "1", "2", "3", "4")
	wantLabels(s, "chess", kimsLabels, "repeat", "watch")

	skipDays(s, 8)
	restoreRule(s, "radish", 3)
}

func TestRestoreOfALabelsRule(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	watched := onLabel("watch", "reject")
	mark := func(word, action string) {
		s.SetRules("chess", watched, testserver.WordRule(word, action, labelsWith("watch")))
	}

	// The rule only labels. Its labels stay for as long as it is unchanged.
	mark("radish", "flag")
	judgeByKim(s, "flagged", "A radish")
	judgeByKim(s, "1", "Good morning")
	restoreRule(s, "", 0)
	mark("turnip", "reject")
	restoreRule(s, "radish", 1)

	// The author has deleted the item that earned the label.
	judgeByKim(s, "deleted", "A turnip")
	judgeByKim(s, "2", "Good afternoon")
	s.Integration("chess").Erase("items?author=kim&id=deleted")
	mark("leek", "hold")
	restoreRule(s, "turnip", 1)

	// A moderator has overturned the label.
	judgeByKim(s, "approved", "A leek")
	judgeByKim(s, "3", "Good evening")
	must(s.Operator.DecideExternal(s.Ctx, "chess", client.ExternalDecision{ID: "approved", Decision: "approve"}))
	restoreRule(s, "if watch", 1)
	wantKimsItems(s, "allow", "1", "2", "3")

	// A moderator has confirmed the label, and its end overturns nothing.
	judgeByKim(s, "confirmed", "Another leek")
	judgeByKim(s, "4", "Good night")
	must(s.Operator.DecideExternal(s.Ctx, "chess", client.ExternalDecision{ID: "confirmed", Decision: "reject"}))
	mark("onion", "flag")
	restoreRule(s, "", 0)
	skipDays(s, 8)
	restoreRule(s, "", 0)

	// A moderator has removed the label.
	must(s.Operator.CreateAuthorLabel(s.Ctx, "chess", labelForKim("watch", 0)))
	judgeByKim(s, "5", "Sleep well")
	must(0, s.Operator.DeleteAuthorLabel(s.Ctx, "chess", client.AuthorLabelFilter{Author: "kim", Name: "watch"}))
	restoreRule(s, "if watch", 1)
	wantKimsItems(s, "reject", "4")
}
