package rules_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestLogsOmitContentThatIsNotStored(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("game"))
	op := s.Operator
	openScriptPage(s, draftPath).write("echo", domain.ScriptProject{
		Manifest: shouting.Manifest,
		Tests:    "[]",
		Config:   "{}",
		Script:   `export default function (item) { console.log(item.text); console.error("!" + item.text) }`,
	}).press("save")
	must(op.SetRule(s.Ctx, "echo", "*", client.RuleChange{Active: must(op.Versions(s.Ctx, "echo"))[0].Digest.String()}))

	game := s.Client(s.Key("game", "judge", "events").Key, "")
	judge := func(id, author, text string, keep bool) {
		item := client.JudgedText{ID: id, Text: text, Keep: keep}
		item.Author.ID = author
		must(game.Judge(s.Ctx, "game", item))
	}
	logs := func() string {
		fromAPI := s.Get(op.Token(), "/api/rules/echo/logs").Want(200).Body
		return fromAPI + s.Get(op.Token(), "/plugins/echo/logs").Want(200).Text()
	}
	logged := func(text string) bool { return strings.Contains(logs(), text) }

	post := must(op.CreatePost(s.Ctx, "", "Gardens", "a deleted post"))
	judge("1", "ada", "an erased author", true)
	judge("2", "bob", "a deleted item", true)
	judge("3", "bob", "a stored item", true)
	judge("4", "bob", "a stateless check", false)
	s.Until("stored content is logged", func() bool {
		return logged("a deleted post") && logged("an erased author") && logged("a deleted item")
	})

	must(0, op.EraseExternalAuthor(s.Ctx, "game", "ada"))
	must(0, op.DeleteExternalItem(s.Ctx, "game", "bob", "2"))
	judge("1", "ada", "the same ID again", true)
	assert.Lacks(t, "the log", logs(), "an erased author", "a deleted item", "a stateless check")
	assert.Contains(t, "the log", logs(), "a stored item", "the same ID again", "This line is hidden")

	must(op.DeletePost(s.Ctx, post.ID, "*"))
	s.Until("the deleted post leaves the log", func() bool { return !logged("a deleted post") })
}
