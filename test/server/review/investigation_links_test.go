package review_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestOnlyForeignLinksCount(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 1)
	writer := must(client.New(s.URL, client.Options{Format: domain.Markdown}))
	must(0, writer.SignIn(s.Ctx, testserver.OperatorEmail, testserver.OperatorPassword))

	must(writer.CreatePost(s.Ctx, "", "Local", "[a](/rules) [b](/privacy)"))
	for _, text := range []string{"www.a.test", "[a](www.a.test)", "x[www.a.test](www.a.test)", "[a](//a.org)"} {
		must(writer.CreatePost(s.Ctx, "", "Foreign", text))
	}

	assert.Equal(t, "one link",
		investigate(s, s.Operator, where(`{"field":"links.count","op":"gte","value":1}`)).Matched, 4)
	assert.Equal(t, "no link",
		investigate(s, s.Operator, where(`{"field":"links.count","op":"lt","value":1}`)).Matched, 1)

	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))
	s.OpenForm(moe, "/moderation/investigate?space=chess&all=1", "rule-form").WantText(200).LacksText("Foreign")
}
