package review_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func ticketIDStrings(tickets []client.Ticket) []string {
	var ids []string
	for _, ticket := range tickets {
		ids = append(ids, ticket.ID.String())
	}
	return ids
}

func TestDecideTogether(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, mia, max := s.Member("ann"), s.Moderator("mia"), s.Moderator("max")
	tickets := holdComments(s, ann, 3)
	ids := ticketIDStrings(tickets)
	must(max.Decide(s.Ctx, tickets[1].ID, "*", "approve", ""))
	decide := func(by testserver.Member, outcome string, ids []string, headers ...string) browser.Response {
		return s.DoJSON(by.Token(), "POST", "/api/tickets/decide", map[string]any{"ids": ids, "outcome": outcome},
			headers...)
	}

	decide(ann, "reject", ids).Want(403)
	decide(mia, "maybe", ids).Want(400)
	decide(mia, "reject", []string{}).Want(400)
	decide(mia, "reject", slices.Repeat(ids[:1], 101)).Want(400)

	want := fmt.Sprintf(`{"items":[{"id":%q,"decided":true},{"id":%q,"decided":false,"error":%q},`+
		`{"id":%q,"decided":true}],"decided":2,"failed":1}`, ids[0], ids[1], "This ticket is already closed.", ids[2])
	for range 2 { // a retry gets the same result
		result := decide(mia, "reject", ids, "Idempotency-Key", "key-00000001").Want(200)
		assert.Equal(t, "the result", strings.TrimSpace(result.Body), want)
	}
	decide(mia, "approve", ids, "Idempotency-Key", "key-00000001").Want(422)
}

// Without JavaScript, a moderator previews a decision about several tickets, sees its result, and undoes it.
func TestDecideTogetherOnPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, max := s.Member("ann"), s.Moderator("max")
	b := s.SignedInBrowser(s.Moderator("mia").Email, testserver.Password)
	token := b.Get("/api/csrf").Want(200).Field("csrfToken")
	submit := func(path, form string) browser.Response {
		return b.Do("POST", path, form, "Content-Type", "application/x-www-form-urlencoded")
	}
	tickets := holdComments(s, ann, 8)
	ids := ticketIDStrings(tickets)
	selected := func(ids ...string) string { return "&" + url.Values{"id": ids}.Encode() }
	must(max.Claim(s.Ctx, tickets[0].ID))
	must(max.Decide(s.Ctx, tickets[1].ID, "*", "approve", ""))

	b.Get("/queue/bulk?outcome=answered" + selected(ids[:4]...)).Want(404)
	b.Get("/queue/bulk?outcome=reject&id=x").Want(404)
	b.Get("/queue/bulk?outcome=reject").Want(200, "No tickets selected")
	b.Get("/queue/bulk?kind=held&outcome=reject"+selected(ids[:4]...)).Want(200,
		"Reject 2 items?", "Cheap tires 2.", "Cheap tires 3.", tickets[2].Text, `action="/queue/bulk?kind=held"`,
		"Skipped", "\u2068max\u2069 is working on this ticket.", "This ticket is already closed.")

	// Another moderator decides one of the tickets first.
	must(max.Decide(s.Ctx, tickets[2].ID, "*", "approve", ""))
	reject := "outcome=reject&csrf_token=" + token
	submit("/queue/bulk", "outcome=reject"+selected(ids[2:4]...)).Want(403)
	submit("/queue/bulk", reject+selected(ids[2:4]...)+"&note="+strings.Repeat("x", domain.MaxTicketText+1)).
		Want(400, "Reject 1 item?", `id="e-note"`)
	submit("/queue/bulk", reject+selected(ids[2:4]...)).Want(200,
		"1 item was rejected", "Not changed", "This ticket is already closed.", "Undo all", `value="`+ids[3]+`"`)

	// A text that was edited after the preview is skipped.
	comment := s.Comment(ann, tickets[0].PostID, "You are wrong.")
	report := must(max.Report(s.Ctx, domain.KindComment, comment.ID, "Rude."))
	_, form := b.Get("/queue/bulk?outcome=approve" + selected(ids[4], report.ID.String())).Want(200).Form("/queue/bulk")
	form.Set("outcome", "approve")
	s.EditComment(ann, comment, "You are still wrong.")
	submit("/queue/bulk", form.Encode()).Want(200, "1 item was approved", "Not changed",
		"the author edited the content after you opened the ticket", `value="`+ids[4]+`"`)

	undo := "csrf_token=" + token + selected(ids[3])
	assert.Equal(t, "the page after an undo", submit("/queue/undo", undo).Want(200, "Your decisions were undone").Path,
		"/queue")
	submit("/queue/undo", undo).Want(200, "Nothing was changed", "there is no decision to undo")

	queue := submit("/queue/bulk?kind=held", reject+selected(ids[5:]...))
	queue.Want(200, "3 items were rejected.", `action="/queue/undo?kind=held"`, `name="id" value="`+ids[7]+`"`)
	assert.Equal(t, "the page after a complete success", queue.Path, "/queue")
}
