package gateway

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
)

// A moderator reads what everybody sees, and what was reported if that was something else; a text that took the place of the one on the form is
// not decided about unread.
func TestReportOfChangedText(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob := s.signedIn("ann", 0), s.signedIn("bob", 0)
	post := ann.post("A rumour")
	report := bob.do("POST", "/api/tickets", `{"kind":"report","subjectKind":"post","subject":"`+post.String()+`","text":"Rude."}`).want(201).str("id")
	b := s.browser()
	b.cookies["session"] = s.signedIn("mia", domain.RoleModerator).cookie
	path := "/queue/" + report
	reads := func(a answer, title string, more ...string) (revision string) {
		t.Helper()
		page := html.UnescapeString(string(a.Body))
		for _, part := range append(more, `<p class="itemtitle" dir="auto">`+title+`</p>`) {
			if !strings.Contains(page, part) {
				t.Errorf("%q is not on %s", part, page)
			}
		}
		if changed := strings.Contains(page, "Edited since the report"); changed != (len(more) > 0) {
			t.Errorf("the page says that the text has changed: %v", changed)
		}
		return regexp.MustCompile(`name="revision" value="(\d+)"`).FindStringSubmatch(page)[1]
	}
	reject := func(revision string) answer {
		return b.send("POST", path+"/decide", encoded(csrfField, b.token(path), "outcome", "reject", "note", "My note.", "revision", revision, keyField, "key-of-"+revision))
	}
	edit := func(title string) {
		match := ann.do("GET", "/api/posts/"+post.String(), "").want(200).Header.Get("ETag")
		ann.do("PATCH", "/api/posts/"+post.String(), `{"title":"`+title+`"}`, "If-Match", match).want(200)
	}

	old := reads(b.send("GET", path, "").want(200), "A rumour")
	edit("A joke")
	reads(b.send("GET", path, "").want(200), "A rumour") // nobody else sees the new one yet
	s.m.judge(post, domain.Approved, "")
	now := reads(reject(old).want(412), "A joke", "the author edited the content after you opened the ticket", "My note.", `<p class="itemtitle" dir="auto">A rumour</p>`)
	reject(now).want(303)
	edit("Peace")
	s.m.judge(post, domain.Approved, "")
	reject(now).want(303) // sent again, because the answer was lost
}

// Also a moderator, who sees a newer text that the rules rejected, reports what everybody sees: approving the report must not publish the other.
func TestReportOfWhatEverybodySees(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, mia := s.signedIn("ann", 0), s.signedIn("mia", domain.RoleModerator)
	b := s.browser()
	b.cookies["session"] = mia.cookie
	post := ann.post("Hello")
	comment := ann.comment(post, "Hello.")
	for _, tc := range []struct {
		kind, path, edit, query string
		id                      domain.ID
	}{
		{"post", "/api/posts/" + post.String(), `{"title":"Cheap tyres"}`, "post=" + post.String(), post},
		{"comment", "/api/posts/" + post.String() + "/comments/" + comment.String(), `{"text":"Cheap tyres."}`, "post=" + post.String() + "&comment=" + comment.String(), comment},
	} {
		ann.do("PATCH", tc.path, tc.edit, "If-Match", "*").want(200)
		s.m.judge(tc.id, domain.Rejected, "Spam.")
		mia.do("POST", "/api/tickets", `{"kind":"report","subjectKind":"`+tc.kind+`","subject":"`+tc.id.String()+`","text":"Rude."}`).want(201)
		if form := string(b.send("GET", "/report?"+tc.query, "").want(200).Body); !strings.Contains(form, "Hello") || strings.Contains(form, "Cheap tyres") {
			t.Errorf("the form shows another text of the %s", tc.kind)
		}
		b.send("POST", "/report", tc.query+"&"+encoded(csrfField, b.token("/report?"+tc.query), "text", "Rude.")).want(303)
		for _, ticket := range s.m.tickets {
			if ticket.Subject == tc.id && ticket.Rev != 1 {
				t.Errorf("a ticket is about revision %d of the %s", ticket.Rev, tc.kind)
			}
		}
	}
	if len(s.m.tickets) != 4 {
		t.Errorf("%d tickets", len(s.m.tickets))
	}
}

// What a moderator writes when they decide about a report is read by its author and by whoever reported it, so the form
// says so.
func TestFormsSayWhoReadsTheMessage(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob, mia := s.signedIn("ann", 0), s.signedIn("bob", 0), s.signedIn("mia", domain.RoleModerator)
	post := ann.post("Hello")
	report := bob.do("POST", "/api/tickets",
		`{"kind":"report","subjectKind":"post","subject":"`+post.String()+`","text":"Rude."}`).want(201).str("id")
	held := s.heldTicket(domain.TicketHeld, ann.comment(post, "Cheap tyres."), ann.user).String()
	for path, both := range map[string]bool{
		"/queue/" + report: true, "/queue/bulk?outcome=reject&id=" + held + "&id=" + report: true,
		"/queue/" + held: false, "/queue/bulk?outcome=reject&id=" + held: false,
	} {
		page := string(mia.do("GET", path, "").want(200).Body)
		if !strings.Contains(page, "Message to the author") ||
			strings.Contains(page, "Also shown to the reporter.") != both {
			t.Errorf("%s: want %v", path, both)
		}
	}
}
