package spaces_test

import (
	"net/http"
	"strings"
	"testing"
)

func TestConditionsFormOfRelease916abab(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	send := func(query, form string, status int, want string) {
		t.Helper()
		version := strings.Trim(must(s.Operator.Conditions(s.ctx)).ETag, `"`)
		s.expect(s.Operator.Token(), "POST", "/plugins/conditions/conditions"+query, form+"&version="+version, status)
		if want != "" {
			s.equal(form, strings.Join(strings.Fields(string(must(s.Operator.Conditions(s.ctx)).Config)), ""), want)
		}
	}
	send("", "words=gambit&onHit=reject", http.StatusSeeOther, "")
	s.equal("the rule is active", s.verdicts()("chess", "A gambit."), "reject")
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
	s.expect(s.Operator.Token(), "POST", "/plugins/conditions/conditions", "words=a&version=1",
		http.StatusPreconditionFailed)
}
