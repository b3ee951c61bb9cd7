package integrations_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// The cases share one server, and each has a space of its own.
func TestStoryExternalContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithSpaces("golf"))
	for _, tc := range []struct {
		space string
		run   func(*testing.T, *testserver.Site, testserver.Integration)
	}{
		{"report-and-appeal", testReportAndAppeal},
		{"supplied-text", testReportSuppliesText},
		{"history", testHistoryPages},
		{"isolation", testIsolation},
		{"erased-author", testErasedAuthorIsNotInBackup},
		{"deleted-item", testDeletedItemIsNotInBackup},
		{"strikes-and-sanctions", testErasureOfStrikesAndSanctions},
	} {
		t.Run(tc.space, func(t *testing.T) {
			s := s.For(t)
			s.CreateSpace(tc.space)
			tc.run(t, s, s.Integration(tc.space))
		})
	}
}

func testReportAndAppeal(t *testing.T, s *testserver.Site, game testserver.Integration) {
	const author = "kim/4 ?&#ü"
	const id = "../line 1%"
	game.Store(author, id, "That was a weak opening.")
	first := must(game.Report(author, id, "ada", "This is rude.", ""))
	again := must(game.Report(author, id, "ada", "Really rude.", ""))
	joined := must(game.Report(author, id, "bo", "I agree.", "This does not replace the stored text."))
	assert.Equal(t, "tickets", []domain.ID{again.ID, joined.ID}, []domain.ID{first.ID, first.ID})
	assert.Equal(t, "reporters", []int{first.Reports, again.Reports, joined.Reports}, []int{1, 1, 2})
	assert.Equal(t, "appeal of a published item", testserver.StatusOf(game.Appeal(author, id, "Why?")), 409)

	item := game.Decide(first.ID, author, id, "reject", "reject")
	assert.Equal(t, "item: ID", item.ID, id)
	assert.Equal(t, "item: author", item.Author.ID, author)
	assert.Equal(t, "item: text", item.Text, "That was a weak opening.")
	assert.Equal(t, "item: reason", item.Reason, "Be kind.")
	assert.Equal(t, "the report's outcome", item.Tickets[0].Outcome, "reject")
	assert.Equal(t, "the report's reason", item.Tickets[0].Reason, "")

	appeal := must(game.Appeal(author, id, "It was about chess."))
	assert.Equal(t, "second appeal", testserver.StatusOf(game.Appeal(author, id, "Please!")), 409)

	must(s.Operator.Note(s.Ctx, appeal.ID, "An internal remark."))
	must(s.Operator.Message(s.Ctx, appeal.ID, "Which game was it?"))
	s.Get("", strings.TrimPrefix(item.Appeal, s.URL)).
		Want(200, "Which game was it?", "The "+game.Space+" club").
		Lacks("internal remark")

	item = game.Decide(appeal.ID, author, id, "approve", "allow")
	if messages := item.Tickets[1].Messages; len(messages) != 1 || messages[0].Text != "Which game was it?" {
		t.Errorf("messages: %v", messages)
	}

	for reporter, reason := range map[string]string{"ada": "This is rude.", "bo": "I agree."} {
		export := must(game.API.ExternalAuthor(s.Ctx, game.Space, reporter, client.Page{}))
		if len(export.Tickets) != 1 || export.Tickets[0].Reason != reason || len(export.Items) != 0 {
			t.Errorf("the export of %s is %+v, want only their report", reporter, export)
		}
	}
}

func testReportSuppliesText(t *testing.T, s *testserver.Site, game testserver.Integration) {
	assert.Equal(t, "without a text", testserver.StatusOf(game.Report("kim", "1", "ada", "A scam.", "")), 404)
	assert.Equal(t, "without a reporter", testserver.StatusOf(game.Report("kim", "1", "", "A scam.", "Hi")), 400)
	assert.Equal(t, "without a reason", testserver.StatusOf(game.Report("kim", "1", "ada", "", "Hi")), 400)
	assert.Equal(t, "after refusals", testserver.StatusOf(game.API.ExternalItem(s.Ctx, game.Space, "kim", "1")), 404)
	ticket := must(game.Report("kim", "1", "ada", "A scam.", testserver.HeldText))
	assert.Equal(t, "second report", must(game.Report("kim", "1", "bo", "A scam.", "")).ID, ticket.ID)
	assert.Equal(t, "text in the queue", must(s.Operator.Ticket(s.Ctx, ticket.ID)).Outside.Text, testserver.HeldText)
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Want(200, "A scam.")
	assert.Equal(t, "tickets", len(game.Decide(ticket.ID, "kim", "1", "reject", "reject").Tickets), 1)
}

func testHistoryPages(t *testing.T, s *testserver.Site, game testserver.Integration) {
	for i := range 5 {
		game.Store("kim", fmt.Sprint(i), fmt.Sprint("Move number ", i))
	}

	must(game.API.Judge(s.Ctx, game.Space,
		client.JudgedText{ID: "0", Revision: 2, Text: "An edit", Keep: true, Author: client.Writer{ID: "kim"}}))
	seen := map[string]bool{}
	for page := (client.Page{Limit: 2}); ; {
		history := must(game.API.ExternalAuthor(s.Ctx, game.Space, "kim", page))
		assert.Equal(t, "counts", history.Counts.Approved+history.Counts.Held, 6)
		for _, item := range history.Items {
			seen[fmt.Sprint(item.ID, "/", item.Revision)] = item.Superseded
		}
		if page.Cursor = history.Next; page.Cursor == "" {
			break
		}
	}
	assert.Equal(t, "revisions", seen, map[string]bool{
		"0/1": true,
		"0/2": false,
		"1/1": false,
		"2/1": false,
		"3/1": false,
		"4/1": false,
	})
	assert.Equal(t, "newest revision", must(game.API.ExternalItem(s.Ctx, game.Space, "kim", "0")).Text, "An edit")
}

func testIsolation(t *testing.T, s *testserver.Site, game testserver.Integration) {
	golf := s.Integration("golf")
	game.Store("kim", "1", "Well played.")
	assert.Equal(t, "item", testserver.StatusOf(golf.API.ExternalItem(s.Ctx, "golf", "kim", "1")), 404)
	assert.Equal(t, "author", testserver.StatusOf(golf.API.ExternalAuthor(s.Ctx, "golf", "kim", client.Page{})), 404)
	assert.Equal(t, "other key", testserver.StatusOf(0, golf.API.EraseExternalAuthor(s.Ctx, game.Space, "kim")), 403)

	must(0, golf.API.EraseExternalAuthor(s.Ctx, "golf", "kim"))
	must(0, golf.API.DeleteExternalItem(s.Ctx, "golf", "kim", "1"))
	for _, path := range []string{"items", "items?author=kim", "items?id=1", "items?author=kim&id=", "authors",
		"items?author=&id=1", "authors?id=", "authors?author=kim", "authors?id=ada&id=kim"} {
		r := s.Do(game.API.Token(), "DELETE", "/api/spaces/"+game.Space+"/"+path, "")
		assert.Equal(t, "DELETE "+path, r.Status, 400)
	}
	assert.Equal(t, "text", must(game.API.ExternalItem(s.Ctx, game.Space, "kim", "1")).Text, "Well played.")
}
