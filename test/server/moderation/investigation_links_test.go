package moderation_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func TestOnlyForeignLinksCount(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	writer := must(client.New(s.URL, client.Options{Format: domain.Markdown}))
	must(0, writer.SignIn(s.ctx, testserver.OperatorEmail, testserver.OperatorPassword))

	must(writer.CreatePost(s.ctx, "", "Local", "[a](/rules) [b](/privacy)"))
	for _, text := range []string{"www.a.test", "[a](www.a.test)", "x[www.a.test](www.a.test)", "[a](//a.org)"} {
		must(writer.CreatePost(s.ctx, "", "Foreign", text))
	}

	s.equal("one link", s.find(s.Operator, where(`{"field":"links.count","op":"gte","value":1}`)).Matched, 4)
	s.equal("no link", s.find(s.Operator, where(`{"field":"links.count","op":"lt","value":1}`)).Matched, 1)

	page := s.open(s.user("moe", "chess", "moderator"), "/moderation/investigate?space=chess&all=1").expect(200)
	s.equal("listed in another space", strings.Contains(page.text, "Foreign"), false)
}
