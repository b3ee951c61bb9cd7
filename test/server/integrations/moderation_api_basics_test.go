package integrations_test

import (
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestJudgeOutsideTexts(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op, mia, bob := s.Operator.Token(), s.Moderator("mia").Token(), s.Member("bob").Token()
	s.Do(op, "POST", "/api/spaces", `{"slug":"my-game","name":"My game"}`).
		Want(201, `"slug":"my-game"`, `"name":"My game"`, `"id":"0`)
	s.Do(op, "POST", "/api/spaces", `{"slug":"my-game","name":"Again"}`).Want(409)
	s.Do(op, "POST", "/api/spaces", `{"slug":"My Game","name":"x"}`).Want(400)
	s.Do(mia, "POST", "/api/spaces", `{"slug":"other","name":"x"}`).Want(403)
	assert.Equal(t, "spaces", len(must(s.Client(mia, "").Spaces(s.Ctx))), 1)

	module := must(authoring.BuildScript(domain.ScriptProject{
		Manifest: `{"name":"loud","abi":"ticketing/1"}`,
		Script: `export default item => {
			if (item.text !== "Hello!") return
			return {action: "hold", detail: "It is loud.", labels: {loud: 9500, short: 5000}}
		}`,
		Tests: "[]",
	}))
	version, _, err := s.Operator.Upload(s.Ctx, "loud", module)
	must(s.Operator.SetRule(s.Ctx, "loud", "", client.RuleChange{Active: must(version, err).Digest.String()}))

	const judge = "/api/spaces/my-game/judge"
	const fine = `{"id":"7","text":"Hello.","author":{"id":"p4"}}`
	const loud = `{"id":"8","revision":2,"title":"Hey","text":"Hello!","keep":true,"timeoutMs":5000,"onTimeout":"hold",
		"link":"https://game.example/8","author":{"id":"p4","name":"Kim","createdAt":"2026-01-02T03:04:05Z"}}`
	s.Do(mia, "POST", judge, fine).Want(200, `"action":"allow"`, `"decision":"0`)
	s.Do(mia, "POST", judge, loud).Want(200, `"action":"hold"`, `"reason":"It is loud."`,
		`{"name":"loud","score":0.95},{"name":"short","score":0.5}`)
	s.Do(bob, "POST", judge, fine).Want(403)
	s.Do("", "POST", judge, fine).Want(401)
	s.Do(mia, "POST", "/api/spaces/none/judge", fine).Want(404)
	for _, bad := range []string{
		`{"id":"","text":"x","author":{"id":"a"}}`,
		`{"id":"1","text":"","author":{"id":"a"}}`,
		`{"id":"1","text":"x","author":{"id":""}}`,
		`{"id":"1","text":"x","author":{"id":"a"},"link":"javascript:x"}`,
		`{"id":"1","text":"x","author":{"id":"a"},"timeoutMs":99999}`,
		`{"id":"1","text":"x","author":{"id":"a"},"onTimeout":"x"}`,
	} {
		s.Do(mia, "POST", judge, bad).Want(400)
	}

	type verdict struct{ ID, Action string }
	var batch client.List[verdict]
	s.Do(mia, "POST", judge+"/batch", `{"items":[`+fine+`,`+loud+`]}`).Want(200).Decode(&batch)
	assert.Equal(t, "the verdicts", batch.Items, []verdict{{"7", "allow"}, {"8", "hold"}})

	// A body of 1.6 MB is accepted. With onTimeout, that does not depend on the speed of the rules.
	long := `{"id":"7","text":"` + strings.Repeat("a", domain.MaxBody) + `","author":{"id":"p4"},"onTimeout":"hold"}`
	s.Do(op, "POST", judge+"/batch", `{"items":[`+strings.Repeat(long+",", 80)+long+`]}`).Want(200)
	s.Do(mia, "POST", judge+"/batch", `{"items":[`+fine+`,{"id":"9","text":"","author":{"id":"p4"}}]}`).
		Want(400, `"items.1.text"`)
}

// With forms, an operator creates a space, and an API key that can only check content there.
func TestSpacesInTheBrowser(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("other"))
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	b.DisableRedirects()
	create := func(slug, name string) browser.Response {
		return b.Submit(b.Get("/admin/spaces"), "/spaces", url.Values{"slug": {slug}, "name": {name}})
	}

	b.Get("/spaces").Want(200)
	create("My Game", "My game").Want(400, "hyphens")
	create("my-game", "").Want(400)
	create("my-game", "My game").WantRedirect()

	form := url.Values{"name": {"Chat"}, "scope": {"judge"}, "space": {"my-game"}}
	page := b.Submit(b.Get("/programs"), "/programs/keys", form).Want(200)
	key := regexp.MustCompile(`id="f-secret" readonly value="([^"]+)"`).FindStringSubmatch(page.Body)[1]
	item := testserver.Item("7", "Hello.")
	s.DoJSON(key, "POST", "/api/spaces/my-game/judge", item).Want(200)
	s.DoJSON(key, "POST", "/api/spaces/other/judge", item).Want(403)
	s.Get(key, "/api/tickets").Want(403)
}

// The author of a stored item has no account, and appeals its rejection through a link.
func TestAppealByLink(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("game"))
	s.ConfigurePlugin("game", "blocklist", `{"match":[{"action":"reject","detail":"It is rude.","words":["patzer"]}]}`)
	assert.Equal(t, "the link of a stateless check",
		s.Judge("game", testserver.StatelessJSON(`"text":"Patzer."`)).Appeal, "")
	path := must(url.Parse(s.Judge("game", testserver.StoredJSON("7", `"text":"Patzer."`)).Appeal)).Path
	assert.Contains(t, "the link", path, domain.AppealsPath)

	b := s.Browser()
	page := b.Get(path).Want(200, "It is rude.")
	secondTab := b.Get(path)
	b.Get(path + "x").Want(404)
	b.Submit(page, path, url.Values{"text": {""}}).Want(400)
	b.Submit(page, path, url.Values{"text": {"It was a joke."}}).Want(200)

	appeal := s.WantOpenTickets(s.Operator, 1)[0]
	assert.Equal(t, "the kind", appeal.Kind, domain.TicketAppeal)
	assert.Equal(t, "the text", appeal.Text, "It was a joke.")
	b.Submit(secondTab, path, url.Values{"text": {"Please."}}).Want(409)
}
