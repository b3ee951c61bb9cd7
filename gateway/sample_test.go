package gateway

import (
	"context"
	"strings"
	"testing"
	"time"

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

// leaderlessPosts answers no read of a post.
type leaderlessPosts struct{ domain.PostService }

func (leaderlessPosts) Post(ctx context.Context, _ domain.ID) (domain.Post, error) {
	if deadline, _ := ctx.Deadline(); time.Until(deadline) > time.Minute {
		panic("the page would wait for a leader")
	}
	return domain.Post{}, domain.Errorf(domain.Unavailable, "The shard has no leader.")
}

func TestProductionHomePageDoesNotWaitForTheSample(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	n.Posts = leaderlessPosts{n.Posts}
	s := newSiteOf(t, n, func(c *edge.Config) {
		c.Dev, c.Hosts, c.RequestTimeout = false, []string{"127.0.0.1"}, time.Hour
	})

	operator := s.signedIn("olga", domain.RoleOperator)
	operator.do("GET", "/", "", "Cookie", "__Host-session="+operator.cookie).want(200)
}
