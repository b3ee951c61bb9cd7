package gateway

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
)

// Whoever works through the queue goes on behind the ticket that they decided, and sees where they are.
func TestQueueKeepsThePlace(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	b := s.browser()
	b.cookies["session"] = s.signedIn("mia", domain.RoleModerator).cookie
	var ids []string
	for i := range 12 {
		ids = append(ids, ann.do("POST", "/api/tickets", fmt.Sprintf(`{"kind":"support","text":"Question %d."}`, i)).want(201).str("id"))
	}
	follow := func(a answer) string {
		t.Helper()
		to := a.want(303).Header.Get("Location")
		for strings.HasPrefix(to, "/queue/next") {
			to = b.send("GET", to, "").want(303).Header.Get("Location")
		}
		return to
	}
	decide := func(id string) string {
		return follow(b.send("POST", "/queue/"+id+"/decide", encoded(csrfField, b.token("/queue"), "outcome", "answered")))
	}
	if to := decide(ids[8]); to != "/queue/"+ids[9] {
		t.Errorf("behind the ninth comes %s", to)
	}
	if to := decide(ids[11]); to != "/queue/"+ids[0] {
		t.Errorf("behind the last comes %s", to)
	}
	if to := follow(b.send("GET", "/queue/next", "")); to != "/queue/"+ids[0] {
		t.Errorf("the first is %s", to)
	}
	rows := regexp.MustCompile(`<li id="row-\d+"( class="here")?><input`)
	for id, want := range map[string]int{ids[9]: 4, ids[1]: 1, ids[6]: 6} {
		page := string(b.send("GET", "/queue/"+id, "").want(200).Body)
		at := -1
		for i, m := range rows.FindAllStringSubmatch(page, -1) {
			if m[1] != "" {
				at = i
			}
		}
		if at != want || strings.Contains(page, "First page") != (want == 4) {
			t.Errorf("the open ticket is row %d, want %d", at, want)
		}
	}
}

// Beside a comment stands what it is about: the thread, what it answers, and who complains of it.
func TestReviewShowsTheSurroundings(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, mia := s.signedIn("ann", 0), s.signedIn("mia", domain.RoleModerator)
	post := ann.post("Tomatoes in May")
	parent := ann.comment(post, "Bring them in at night.")
	answer := ann.do("POST", "/api/posts/"+post.String()+"/comments", `{"text":"Nonsense.","parentId":"`+parent.String()+`"}`).want(201).id("id")
	s.m.judge(answer, domain.Approved, "")
	page := string(mia.do("GET", "/queue/"+s.heldTicket(domain.TicketReport, answer, ann.user).String(), "").want(200).Body)
	for _, part := range []string{"Tomatoes in May", "Bring them in at night.", "Nonsense."} {
		if !strings.Contains(page, part) {
			t.Errorf("it lacks %q", part)
		}
	}
}

// Who may not decide about a ticket reads so before they write a message, and has no buttons for it.
func TestOwnCasesHaveNoButtons(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, mia := s.signedIn("ann", 0), s.signedIn("mia", domain.RoleModerator)
	op := s.signedIn("olga", domain.RoleOperator)
	post := ann.post("Tomatoes in May")
	own := s.heldTicket(domain.TicketHeld, mia.comment(post, "Cheap tyres."), mia.user)
	comment := ann.comment(post, "Cheap tyres, too.")
	held := s.heldTicket(domain.TicketHeld, comment, ann.user)
	mia.do("POST", "/api/tickets/"+held.String()+"/decide", `{"outcome":"reject"}`).want(200)
	appeal := s.heldTicket(domain.TicketAppeal, comment, ann.user)
	s.m.tickets[len(s.m.tickets)-1].Origin = held
	for ticket, why := range map[domain.ID]string{
		own: "review your own content", appeal: "against your own decision",
	} {
		for _, c := range []*client{mia, op} {
			page := string(c.do("GET", "/queue/"+ticket.String(), "").want(200).Body)
			if barred := c == mia; strings.Contains(page, why) != barred ||
				strings.Contains(page, `value="reject" class="danger" data-key="r"`) == barred {
				t.Errorf("%q: want %v", why, barred)
			}
		}
	}
}
