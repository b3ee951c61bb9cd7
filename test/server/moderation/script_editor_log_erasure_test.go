package moderation_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
)

func TestLogsOmitContentThatIsNotStored(t *testing.T) {
	t.Parallel()
	p, ctx := startScriptEditor(t), t.Context()
	op := p.site.Operator
	p.write("echo", domain.ScriptProject{Manifest: shouting.Manifest, Tests: "[]", Config: "{}",
		Script: `export default function (item) { console.log(item.text); console.error("!" + item.text) }`,
	}).press("save")
	must(op.SetRule(ctx, "echo", "*", client.RuleChange{Active: must(op.Versions(ctx, "echo"))[0].Digest.String()}))
	game := p.site.Program(t, "game")
	judge := func(id, author, text string, keep bool) {
		item := client.JudgedText{ID: id, Text: text, Keep: keep}
		item.Author.ID = author
		must(game.Judge(ctx, "game", item))
	}
	logged := func(text string) bool {
		return strings.Contains(string(p.open("/api/rules/echo/logs").body)+p.open("/plugins/echo/logs").text, text)
	}

	post := must(op.CreatePost(ctx, "", "Gardens", "a deleted post"))
	judge("1", "ada", "an erased author", true)
	judge("2", "bob", "a deleted item", true)
	judge("3", "bob", "a stored item", true)
	judge("4", "bob", "a stateless check", false)
	poll.Until(t, "stored content is logged", func() bool {
		return logged("a deleted post") && logged("an erased author") && logged("a deleted item")
	})

	must(0, op.EraseExternalAuthor(ctx, "game", "ada"))
	must(0, op.DeleteExternalItem(ctx, "game", "bob", "2"))
	judge("1", "ada", "the same ID again", true)
	for _, text := range []string{"an erased author", "a deleted item", "a stateless check"} {
		if logged(text) {
			t.Errorf("the log shows %q", text)
		}
	}
	if !logged("a stored item") || !logged("the same ID again") || !logged("This line is hidden") {
		t.Errorf("the log lacks lines: %s", p.open("/api/rules/echo/logs").body)
	}
	must(op.DeletePost(ctx, post.ID, "*"))
	poll.Until(t, "the deleted post leaves the log", func() bool { return !logged("a deleted post") })
}
