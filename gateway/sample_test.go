package gateway

import (
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

func TestSampleContentNeedsDevelopmentMode(t *testing.T) {
	t.Parallel()
	s := newSite(t, func(c *edge.Config) { c.Dev, c.Hosts = false, []string{"127.0.0.1"} })
	if page := s.anonymous().do("GET", "/", "").want(200); strings.Contains(string(page.Body), "sample content") {
		t.Errorf("a production server offers sample content:\n%s", page.Body)
	}
	operator := s.signedIn("olga", domain.RoleOperator)
	for _, path := range []string{"/sample", "/sample/remove"} {
		operator.do("POST", path, "", "Cookie", "__Host-session="+operator.cookie).want(404)
	}
}
