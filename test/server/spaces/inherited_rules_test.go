package spaces_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
)

func TestInheritedRules(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op, ola := s.Operator.Token(), s.person("ola", "operator", "chess").Token()
	must(s.Operator.SetRule(s.ctx, "links", "*", client.RuleChange{Active: s.digest("links")}))
	const page, inherited, off = "/spaces/chess/rules", "On, inherited from the server", "Off on this site"
	s.pageShows(op, "en", page, inherited, "Turn off here", "Customize")
	if text := s.page(ola, page); !strings.Contains(text, inherited) || strings.Contains(text, "Turn off here") {
		t.Error("a space's operator must see the state, but no switch")
	}
	s.expect(ola, "POST", page+"/inherited", "inherited=links&state=off", http.StatusForbidden)
	s.expect(op, "POST", page+"/inherited", "inherited=links&state=off", http.StatusSeeOther)
	s.until("the rule is off", func() bool { return strings.Contains(s.page(op, page), off) })
	s.expect(op, "POST", page+"/inherited", "inherited=links&state=on", http.StatusSeeOther)
	s.until("the rule is on", func() bool { return !strings.Contains(s.page(op, page), off) })
}
