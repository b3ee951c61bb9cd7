package accounts_test

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
)

// open returns a page as a member sees it. headers are pairs of name and value.
func (f *forum) open(m member, path string, headers ...string) string {
	req := must(http.NewRequestWithContext(f.ctx, http.MethodGet, f.URL+path, nil))
	req.Header.Set("Authorization", "Bearer "+m.Token())
	for i := 0; i < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}
	resp := must(http.DefaultClient.Do(req))
	defer resp.Body.Close()
	return string(must(io.ReadAll(resp.Body)))
}

func (f *forum) wantUnread(m member, want int) {
	f.t.Helper()
	f.equal("unread notifications", must(m.Notices(f.ctx, client.Page{})).Unread, want)
}

func TestBellClears(t *testing.T) {
	t.Parallel()
	const list, button = "/dashboard/notices", "Mark all as read"
	f := newForum(t)
	other := f.publishPost(f.ann, "Tents", "Which one is light?").ID
	f.comment(f.bob, f.post, top, "A steel frame.")
	f.comment(f.bob, other, top, "A tarp.")
	f.contains(f.open(f.ann, list, "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate"), button)
	f.contains(f.open(f.ann, list, "Sec-Fetch-Site", "same-origin", "Sec-Purpose", "prefetch"), button)
	f.contains(f.open(f.ann, list, "Referer", "https://other.example/"), button)
	f.notices(f.ann, "reply", "reply")

	f.open(f.ann, "/posts/"+other.String())
	f.wantUnread(f.ann, 1)
	page := f.open(f.ann, list, "Sec-Fetch-Site", "same-origin")
	if strings.Contains(page, button) || strings.Count(page, `<li class="new">`) != 1 {
		t.Errorf("the list must label one entry as new, and have no button:\n%s", page)
	}
	f.wantUnread(f.ann, 0)
}

func TestHeldContentNotifiesUntilDecided(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	operator := member{Client: f.Operator}
	f.comment(f.ann, f.post, top, "Before the follow."+held)
	f.equal("tickets", len(must(f.Operator.Tickets(f.ctx, client.TicketFilter{}, client.Page{})).Items), 1)
	f.skipped.Add(int64(time.Second))
	f.followSpace(operator, "-")
	f.followSpace(f.bob, "-")
	comment := f.comment(f.ann, f.post, top, "After the follow."+held)
	f.wantUnread(operator, 1)
	ticket := f.notices(operator, "review")[0].Subject
	f.contains(f.open(operator, "/dashboard/notices"), "/queue/"+ticket.String(), "A comment is waiting for review")
	f.notices(f.bob)
	f.decide(comment, "reject", "No short links.")
	f.wantUnread(operator, 0)
	f.notices(operator)
}

func TestFollowsOfDeletedSpaceAreErased(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	services := f.Node.Services()
	followers := func() int {
		return len(must(services.Follows.Followers(f.ctx, domain.SpaceFollowID("club"), domain.ID{}, 1)))
	}
	must(f.Operator.CreateSpace(f.ctx, "club", "Club"))
	f.followSpace(member{Client: f.Operator}, "club")
	if followers() != 1 {
		t.Fatal("the follow has no effect")
	}
	must(0, services.SpaceDeletion.MarkExported(f.ctx, "club", f.now()))
	must(0, services.SpaceDeletion.DeleteSpace(f.ctx,
		domain.DeleteSpace{By: domain.Principal{Roles: domain.RoleOperator}, Slug: "club"}))
	poll.Until(t, "the follow is erased", func() bool { return followers() == 0 })
}
