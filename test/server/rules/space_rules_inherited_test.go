package rules_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/testserver"
)

func TestInheritedRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	op := s.Operator.Token()
	ola := s.MemberOf("ola", "operator", "chess").Token()
	must(s.Operator.SetRule(s.Ctx, "links", "*", client.RuleChange{Active: s.PluginDigest("links")}))

	const page = "/spaces/chess/rules"
	const inherited = "On, inherited from the server"
	const off = "Off on this site"
	s.Get(op, page).Want(200, inherited, "Turn off here", "Customize")
	s.Get(ola, page).Want(200, inherited).Lacks("Turn off here")

	s.Do(ola, "POST", page+"/inherited", "inherited=links&state=off").Want(http.StatusForbidden)
	s.Do(op, "POST", page+"/inherited", "inherited=links&state=off").WantRedirect()
	s.Until("the rule is off", func() bool { return strings.Contains(s.Get(op, page).Want(200).Body, off) })

	s.Do(op, "POST", page+"/inherited", "inherited=links&state=on").WantRedirect()
	s.Until("the rule is on", func() bool { return !strings.Contains(s.Get(op, page).Want(200).Body, off) })
}
