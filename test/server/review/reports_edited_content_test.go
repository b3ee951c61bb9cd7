package review_test

import (
	"net/url"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// The ticket shows the published text, and the reported one if it differs. A decision fails if another text was
// published after the moderator opened the page.
func TestReportOfChangedText(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.SetRules("", testserver.WordRule("tires", "hold"))
	ann, bob, mia := s.Member("ann"), s.Member("bob"), s.Moderator("mia")
	post := s.Post(ann, "", "A rumor")
	path := "/queue/" + must(bob.Report(s.Ctx, domain.KindPost, post.ID, "Rude.")).ID.String()
	edit := func(title string) { must(ann.EditPost(s.Ctx, post.ID, "*", title, title)) }
	title := func(text string) string { return `<p class="itemtitle" dir="auto">` + text + `</p>` }
	b := s.SignedInBrowser(mia.Email, testserver.Password)
	b.DisableRedirects()
	reject := func(page browser.Response) browser.Response {
		return b.Submit(page, path+"/decide", url.Values{"outcome": {"reject"}, "note": {"My note."}})
	}

	const edited = "Edited since the report"
	first := b.Get(path).Want(200, title("A rumor")).Lacks(edited)
	edit("Cheap tires") // held, so readers still see the first text
	b.Get(path).Want(200, title("A rumor")).Lacks(edited)

	held := s.Ticket(func(t client.Ticket) bool { return t.Kind == domain.TicketHeld })
	must(s.Operator.Decide(s.Ctx, held.ID, "*", "approve", ""))
	second := reject(first).Want(412, title("Cheap tires"), title("A rumor"), edited, "My note.",
		"the author edited the content after you opened the ticket")
	reject(second).Want(303)

	edit("Peace")
	s.Decide(post.ID, "approve", "")
	reject(second).Want(303) // a retry after a lost response
}

// A moderator can see a rejected edit, but reports the published revision. Otherwise, approving the report would
// publish the edit.
func TestReportOfWhatEverybodySees(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.SetRules("", testserver.WordRule("tires", "reject"))
	ann, mia := s.Member("ann"), s.Moderator("mia")
	rejectedEdits := func() (post, comment domain.ID) {
		post = s.Post(ann, "", "Hello").ID
		comment = s.Comment(ann, post, "Hello again.").ID
		must(ann.EditPost(s.Ctx, post, "*", "Cheap tires", "Cheap tires."))
		must(ann.EditComment(s.Ctx, post, comment, "*", "Cheap tires."))
		return post, comment
	}

	post, comment := rejectedEdits()
	must(mia.Report(s.Ctx, domain.KindPost, post, "Rude."))
	must(mia.Report(s.Ctx, domain.KindComment, comment, "Rude."))

	b := s.SignedInBrowser(mia.Email, testserver.Password)
	b.DisableRedirects()
	post, comment = rejectedEdits()
	for _, query := range []string{"post=" + post.String(), "post=" + post.String() + "&comment=" + comment.String()} {
		page := b.Get("/report?"+query).Want(200, "Hello").Lacks("Cheap tires")
		_, form := page.Form(page.Link("/report?"))
		b.Do("POST", "/report", query+"&text=Rude.&csrf_token="+form.Get("csrf_token"),
			"Content-Type", "application/x-www-form-urlencoded").WantRedirect()
	}

	for _, ticket := range s.WantOpenTickets(s.Operator, 4) {
		assert.Equal(t, "the reported revision of a "+ticket.SubjectKind, ticket.Revision, 1)
	}
}
