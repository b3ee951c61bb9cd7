package rules_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestConditionsFormOfRelease916abab(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	send := func(query, form string, status int, want string) {
		t.Helper()
		version := strings.Trim(must(s.Operator.Conditions(s.Ctx)).ETag, `"`)
		r := s.Do(s.Operator.Token(), "POST", "/plugins/conditions/conditions"+query, form+"&version="+version)
		assert.Lacks(t, "the redirect", r.Want(status).Location(), "/login")
		if want != "" {
			assert.Equal(t, form,
				strings.Join(strings.Fields(string(must(s.Operator.Conditions(s.Ctx)).Config)), ""), want)
		}
	}

	send("", "words=gambit&onHit=reject", http.StatusSeeOther, "")
	action := actionChecker(s)
	assert.Equal(t, "the rule is active", action("chess", "A gambit."), "reject")

	send("", "links=2&kind=post", http.StatusSeeOther, "")
	send("", "domains=bets.example", http.StatusSeeOther, "")
	send("?edit=0", "words=patzer", http.StatusSeeOther,
		`{"match":[{"words":["patzer"]},{"domains":["bets.example"]}],"regex":[],"any":[{"kind":"post","links":2}]}`)
	send("?edit=1", "patterns=a%2Bb", http.StatusSeeOther, "")
	const last = `{"match":[{"words":["patzer"]}],"regex":[{"patterns":["a+b"]}],"any":[]}`
	send("?edit=2", "discard=1", http.StatusSeeOther, last)

	for _, bad := range []string{"label=All", "links=0", "hours=x", "patterns=(", "words=a&patterns=b"} {
		send("", bad, http.StatusBadRequest, last)
	}
	s.Do(s.Operator.Token(), "POST", "/plugins/conditions/conditions", "words=a&version=1").
		Want(http.StatusPreconditionFailed)
}
