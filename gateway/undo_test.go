package gateway

import (
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
)

func TestUndo(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	mia, max := s.signedIn("mia", domain.RoleModerator), s.signedIn("max", domain.RoleModerator)
	comment := ann.comment(ann.post("A title"), "Please look.")
	path := "/api/tickets/" + s.heldTicket(domain.TicketHeld, comment, ann.user).String()
	ann.do("POST", path+"/undo", "").want(403)
	mia.do("POST", path+"/decide", `{"outcome":"reject"}`).want(200)
	max.do("POST", path+"/undo", "").want(409)
	first := mia.do("POST", path+"/undo", "", "Idempotency-Key", "key-00000001").want(200)
	if first.str("state") != "open" || first.str("claimedUntil") == "" {
		t.Errorf("%s", first.Body)
	}
	mia.do("POST", path+"/decide", `{"outcome":"reject"}`).want(200)
	if again := mia.do("POST", path+"/undo", "", "Idempotency-Key", "key-00000001"); again.str("state") != "open" { // the first answer
		t.Errorf("%s", again.Body)
	}

	// What the author has changed meanwhile is another text: its decision is another one.
	s.m.mu.Lock()
	s.m.comments[comment].Rev++
	s.m.mu.Unlock()
	if a := mia.do("POST", path+"/undo", "").want(409); !strings.Contains(string(a.Body), "The comment has since been edited or deleted") {
		t.Errorf("%s", a.Body)
	}
}

// A report is about what everybody sees, also when that is a newer text than the reported one: what was said of it can be taken back.
func TestUndoReportOfEdited(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, mia := s.signedIn("ann", 0), s.signedIn("mia", domain.RoleModerator)
	comment := ann.comment(ann.post("A title"), "You are wrong.")
	ticket := s.heldTicket(domain.TicketReport, comment, ann.user)
	path := "/api/tickets/" + ticket.String()
	s.m.mu.Lock()
	s.m.comments[comment].Rev++
	s.m.mu.Unlock()
	for _, outcome := range []string{"answered", "approve"} { // nothing happened to the comment
		mia.do("POST", path+"/decide", `{"outcome":"`+outcome+`"}`).want(200)
		mia.do("POST", path+"/undo", "").want(200)
	}
	mia.do("POST", path+"/decide", `{"outcome":"reject"}`).want(200)
	mia.do("POST", path+"/undo", "").want(409) // the newer text was not rejected with it
	s.m.judge(comment, domain.Rejected, "Rude.")
	s.m.mu.Lock()
	s.m.decisions[len(s.m.decisions)-1].Ticket = ticket
	s.m.mu.Unlock()
	mia.do("POST", path+"/undo", "").want(200)
}

// The page after a decision offers to take it back, without scripts, and stays in the list that was chosen.
func TestUndoOnPages(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	b := s.browser()
	b.cookies["session"] = s.signedIn("mia", domain.RoleModerator).cookie
	id := s.heldTicket(domain.TicketHeld, ann.comment(ann.post("A title"), "Please look."), ann.user).String()
	a := b.send("POST", "/queue/"+id+"/decide?kind=held", encoded(csrfField, b.token("/queue"), "outcome", "approve")).want(303)
	for a.Status == 303 {
		a = b.send("GET", a.Header.Get("Location"), "")
	}
	undo := regexp.MustCompile(`action="([^"]+/undo[^"]*)"`)
	m := undo.FindStringSubmatch(string(a.Body))
	if m == nil || m[1] != "/queue/"+id+"/undo?kind=held" {
		t.Fatalf("%v %s", m, a.Body)
	}
	if again := b.send("GET", "/queue", ""); undo.Match(again.Body) {
		t.Error("the notice is shown twice")
	}
	if closed := b.send("GET", "/queue/"+id, ""); !undo.Match(closed.Body) {
		t.Error("the ticket's own page does not offer it")
	}
	a = b.send("POST", m[1], encoded(csrfField, b.token("/queue"))).want(303)
	if to := a.Header.Get("Location"); to != "/queue/"+id+"?kind=held" {
		t.Errorf("it leads to %s", to)
	}
	if open := b.send("GET", "/queue/"+id, ""); undo.Match(open.Body) || !strings.Contains(string(open.Body), "Your "+
		"decision was undone") {
		t.Errorf("%s", open.Body)
	}
}
