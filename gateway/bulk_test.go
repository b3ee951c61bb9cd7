package gateway

import (
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
)

// heldTickets opens tickets about comments of one author.
func (s *site) heldTickets(c *client, n int) (ids []string) {
	post := c.post("A title")
	for i := range n {
		ids = append(ids, s.heldTicket(domain.TicketHeld, c.comment(post, fmt.Sprintf("Cheap tyres %d.", i)), c.user).String())
	}
	return ids
}

func TestDecideTogether(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	mia, max := s.signedIn("mia", domain.RoleModerator), s.signedIn("max", domain.RoleModerator)
	ids := s.heldTickets(ann, 3)
	max.do("POST", "/api/tickets/"+ids[1]+"/decide", `{"outcome":"approve"}`).want(200)
	body := func(outcome string, ids ...string) string {
		list, _ := json.Marshal(ids)
		return fmt.Sprintf(`{"ids":%s,"outcome":%q}`, list, outcome)
	}
	ann.do("POST", "/api/tickets/decide", body("reject", ids...)).want(403)
	mia.do("POST", "/api/tickets/decide", body("maybe", ids...)).want(400)
	mia.do("POST", "/api/tickets/decide", `{"ids":[],"outcome":"reject"}`).want(400)
	many := make([]string, 101)
	for i := range many {
		many[i] = ids[0]
	}
	mia.do("POST", "/api/tickets/decide", body("reject", many...)).want(400)
	for range 2 { // the second request finds what the first has done
		a := mia.do("POST", "/api/tickets/decide", body("reject", ids...), "Idempotency-Key", "key-00000001").want(200)
		want := fmt.Sprintf(`{"items":[{"id":%q,"decided":true},{"id":%q,"decided":false,"error":"The ticket is closed."},{"id":%q,"decided":true}],"decided":2,"failed":1}`,
			ids[0], ids[1], ids[2])
		if got := strings.TrimSpace(string(a.Body)); got != want {
			t.Errorf("%s, want\n%s", got, want)
		}
	}
	mia.do("POST", "/api/tickets/decide", body("approve", ids...), "Idempotency-Key", "key-00000001").want(422)
}

// Several tickets from the queue, without scripts: first what would happen, then what did, and back.
func TestDecideTogetherOnPages(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, max := s.signedIn("ann", 0), s.signedIn("max", domain.RoleModerator)
	b := s.browser()
	b.cookies["session"] = s.signedIn("mia", domain.RoleModerator).cookie
	ids := s.heldTickets(ann, 4)
	max.do("POST", "/api/tickets/"+ids[0]+"/claim", "").want(200)
	max.do("POST", "/api/tickets/"+ids[1]+"/decide", `{"outcome":"approve"}`).want(200)
	contains := func(a answer, parts ...string) {
		t.Helper()
		for _, part := range parts {
			if !strings.Contains(string(a.Body), part) {
				t.Errorf("there is no %q in %s", part, a.Body)
			}
		}
	}
	chosen := url.Values{"id": ids}.Encode()
	b.send("GET", "/queue/bulk?outcome=answered&"+chosen, "").want(404)
	b.send("GET", "/queue/bulk?outcome=reject&id=x", "").want(404)
	contains(b.send("GET", "/queue/bulk?outcome=reject", "").want(200), "No tickets selected")
	contains(b.send("GET", "/queue/bulk?kind=held&outcome=reject&"+chosen, "").want(200), "Reject 2 items?", "Cheap tyres 2.", "Cheap tyres 3.", "held for a look",
		"Skipped", "\u2068max\u2069 is working on this ticket.", "This ticket is already closed.", `action="/queue/bulk?kind=held"`)

	// Somebody was faster with one of them.
	max.do("POST", "/api/tickets/"+ids[2]+"/decide", `{"outcome":"approve"}`).want(200)
	fields := encoded(csrfField, b.token("/queue"), "outcome", "reject") + "&" + url.Values{"id": ids[2:]}.Encode()
	b.send("POST", "/queue/bulk", strings.Replace(fields, csrfField, "x", 1)).want(403)
	contains(b.send("POST", "/queue/bulk", fields+"&note="+strings.Repeat("x", domain.MaxTicketText+1)).want(400), "Reject 1 item?", `id="e-note"`)
	contains(b.send("POST", "/queue/bulk", fields).want(200), "1 item was rejected", "Not changed", "The ticket is closed.", "Undo all", `value="`+ids[3]+`"`)

	// A text that took the place of the one on the page is not decided about unread; the others are.
	more := s.heldTickets(ann, 2)
	shown := string(b.send("GET", "/queue/bulk?outcome=approve&"+url.Values{"id": more}.Encode(), "").want(200).Body)
	edited := s.m.tickets[len(s.m.tickets)-1].Subject
	s.m.mu.Lock()
	s.m.comments[edited].Rev++
	s.m.mu.Unlock()
	form := url.Values{"outcome": {"approve"}}
	for _, m := range regexp.MustCompile(`<input type="hidden" name="([^"]+)" value="([^"]+)">`).FindAllStringSubmatch(shown, -1) {
		if m[1] != "outcome" {
			form.Add(m[1], m[2])
		}
	}
	contains(b.send("POST", "/queue/bulk", form.Encode()).want(200), "1 item was approved", "Not changed", "the author edited the content after you opened the ticket", `value="`+more[0]+`"`)

	undo := encoded(csrfField, b.token("/queue"), "id", ids[3])
	follow := func(a answer) answer { return b.send("GET", a.want(303).Header.Get("Location"), "").want(200) }
	contains(follow(b.send("POST", "/queue/undo", undo)), "Your decisions were undone")
	contains(b.send("POST", "/queue/undo", encoded(csrfField, b.token("/queue"), "id", ids[3])).want(200), "Nothing was changed", "It is too late.")

	// What worked for all leads back into the queue, where it can be taken back together.
	last := s.heldTickets(ann, 3)
	page := follow(b.send("POST", "/queue/bulk?kind=held", encoded(csrfField, b.token("/queue"), "outcome", "reject")+"&"+url.Values{"id": last}.Encode()))
	contains(page, "3 items were rejected.", `action="/queue/undo?kind=held"`, `name="id" value="`+last[2]+`"`)
}
