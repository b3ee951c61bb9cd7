package review_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestTickets(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, bob, mia := s.Member("ann"), s.Member("bob"), s.Moderator("mia")
	post := s.Post(ann, "", "One").ID
	comment := s.Comment(ann, post, "A comment.").ID
	hidden := s.Post(s.Member("eve"), "", testserver.HeldText).ID
	report := func(kind string, subject any) string {
		return fmt.Sprintf(`{"kind":"report","subjectKind":%q,"subject":%q,"text":"Spam."}`, kind, subject)
	}

	var ticket client.Ticket
	s.Do(bob.Token(), "POST", "/api/tickets", report("post", post)).Want(201).Decode(&ticket)
	assert.Equal(t, "the slot", ticket.ID.Slot(), ann.ID.Slot())
	assert.Equal(t, "the author", ticket.Author, ann.ID)
	assert.Equal(t, "the state", ticket.State, domain.TicketOpen)
	s.Do(bob.Token(), "POST", "/api/tickets", report("comment", comment)).Want(201)
	s.Do(bob.Token(), "POST", "/api/tickets", report("comment", post)).Want(404)
	s.Do(bob.Token(), "POST", "/api/tickets", report("post", hidden)).Want(404)
	for _, bad := range []string{
		report("user", post),
		report("post", "nonsense"),
		report("post", ""),
		`{"kind":"held","text":"x"}`,
		`{"kind":"support","text":""}`,
		`{"kind":"support","text":"x","subjectKind":"post"}`,
		`{"kind":"support","text":"x","state":"closed"}`,
	} {
		s.Do(bob.Token(), "POST", "/api/tickets", bad).Want(400)
	}

	s.Do(ann.Token(), "POST", "/api/tickets", `{"kind":"support","text":"Help."}`).Want(201)
	assert.Equal(t, "ann's tickets", len(must(ann.Tickets(s.Ctx, client.TicketFilter{}, client.Page{})).Items), 1)
	s.WantOpenTickets(mia.Client, 4)
	s.Get(mia.Token(), "/api/tickets?state=half").Want(400)

	path := "/api/tickets/" + ticket.ID.String()
	s.Get(bob.Token(), path).Want(200)
	s.Get(ann.Token(), path).Want(404) // the author must not learn who reported her
	s.Do(bob.Token(), "POST", path+"/decide", `{"outcome":"approve"}`).Want(403)
	s.Do(mia.Token(), "POST", path+"/decide", `{"outcome":"maybe"}`).Want(400)
	s.Do(mia.Token(), "POST", path+"/decide", `{"outcome":"reject","note":"It is spam."}`).Want(200, `"state":"closed"`,
		`"decidedBy":"`+mia.ID.String(), `"authorName":"ann"`, `"openerName":"bob"`, `"decidedByName":"mia"`)
	s.Get(bob.Token(), path).Want(200, `"note":"It is spam."`, `"authorName":"ann"`,
		`"openerName":"bob"`).Lacks("decidedBy")
	s.Do(mia.Token(), "POST", path+"/decide", `{"outcome":"reject"}`).Want(409)
}

func TestTicketWork(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, bob, mia, max := s.Member("ann"), s.Member("bob"), s.Moderator("mia"), s.Moderator("max")
	ticket := holdComments(s, ann, 1)[0]
	path := "/api/tickets/" + ticket.ID.String()

	for _, action := range []string{"claim", "release", "escalate", "decide"} {
		s.Do(ann.Token(), "POST", path+"/"+action, `{"text":"x"}`).Want(403)
	}
	for _, action := range []string{"claim", "release", "notes", "escalate"} {
		s.Do("", "POST", path+"/"+action, `{"text":"x"}`).Want(401)
		s.Do(mia.Token(), "POST", "/api/tickets/nonsense/"+action, `{"text":"x"}`).Want(404)
	}

	before := s.Now().Truncate(time.Millisecond)
	claimed := must(mia.Claim(s.Ctx, ticket.ID))
	assert.Equal(t, "the claimant", claimed.ClaimedBy.Name, "mia")
	if start := claimed.ClaimedUntil.Add(-domain.TicketLease); start.Before(before) || start.After(s.Now()) {
		t.Errorf("a claim at %v lasts until %v", before, claimed.ClaimedUntil)
	}
	s.Do(max.Token(), "POST", path+"/claim", "").Want(409, "mia")

	s.Do(mia.Token(), "POST", path+"/notes", `{"text":""}`).Want(400)
	s.Do(mia.Token(), "POST", path+"/notes", `{"text":"`+strings.Repeat("x", domain.MaxTicketText+1)+`"}`).Want(400)
	s.Do(mia.Token(), "POST", path+"/notes", `{"text":"x","secret":1}`).Want(400)
	s.Do(mia.Token(), "POST", path+"/notes", `{"text":"Only for us."}`).Want(200)
	s.Get(max.Token(), path).Want(200, `"claimedBy"`)
	s.Get(ann.Token(), path).Want(200).Lacks("mia", "claimed")

	s.Advance(domain.TicketLease)
	s.RenewSessions(ann, bob, mia, max)
	s.Get(max.Token(), path).Want(200).Lacks("claimedBy")
	s.Do(max.Token(), "POST", path+"/claim", "").Want(200)
	s.Do(max.Token(), "POST", path+"/release", "").Want(200)

	s.Do(mia.Token(), "POST", path+"/escalate", `{"text":"Ask Opal."}`).Want(200)
	s.Get(max.Token(), path).Want(200, "Only for us.", "Ask Opal.", `"item":{"comment":`, `"authorHistory"`,
		`"decisions":[`, `"postId":"`+ticket.PostID.String())
	s.Get(ann.Token(), path).Want(200, "Cheap tires 0.", ticket.Text).
		Lacks("Only for us.", "Ask Opal.", "mia", "claimed", "authorHistory", "escalated")
	s.Get(bob.Token(), path).Want(404)
}

func TestAppealRoutes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, bob := s.Member("ann"), s.Member("bob")
	post := s.Post(ann, "", "A title")
	comment := s.Comment(ann, post.ID, "A text.")
	must(bob.Report(s.Ctx, domain.KindComment, comment.ID, "Rude."))
	appeal := func(by testserver.Member, id domain.ID, idFields ...string) browser.Response {
		body := map[string]any{"kind": "appeal", "text": "Look again."}
		for _, field := range idFields {
			body[field] = id
		}
		return s.DoJSON(by.Token(), "POST", "/api/tickets", body)
	}

	appeal(ann, comment.ID, "commentId").Want(409) // it is approved
	appeal(bob, comment.ID, "commentId").Want(403)
	s.Decide(comment.ID, "reject", "No.")
	appeal(ann, comment.ID).Want(400)
	appeal(ann, comment.ID, "subject", "commentId").Want(400)
	appeal(ann, comment.ID, "postId").Want(404)
	opened := appeal(ann, comment.ID, "commentId").
		Want(201, `"kind":"appeal"`, `"subject":"`+comment.ID.String(), `"postId":"`+post.ID.String())
	assert.Equal(t, "the location", opened.Location(), "/api/tickets/"+opened.Field("id"))

	held := holdComments(s, ann, 1)[0]
	s.Decide(held.Subject, "reject", "No.")
	s.Do(ann.Token(), "POST", "/api/tickets", `{"kind":"appeal","commentId":"`+held.Subject.String()+`","text":" "}`).
		Want(400)
	appeal(ann, held.Subject, "commentId").Want(201)

	must(s.Operator.RemovePost(s.Ctx, post.ID, "*", "No."))
	appeal(ann, post.ID, "postId").Want(201)
}

func TestTicketFilters(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, mia := s.Member("ann"), s.Moderator("mia")
	for _, bad := range []string{
		"state=half", "kind=x", "author=x", "mine=1", "escalated=yes", "sort=random", "state=open&state=closed",
	} {
		s.Get(mia.Token(), "/api/tickets?"+bad).Want(400)
	}
	all := "state=open&kind=held&mine=true&escalated=false&sort=oldest&author=" + ann.ID.String()
	s.Get(mia.Token(), "/api/tickets?"+all).Want(200)
	s.Get(ann.Token(), "/api/tickets/counts").Want(403)
	s.Get(mia.Token(), "/api/tickets/counts").Want(200)

	for range 3 {
		must(ann.Ask(s.Ctx, "Help."))
	}
	next := s.Get(mia.Token(), "/api/tickets?limit=1").Want(200).Field("next")
	s.Get(mia.Token(), "/api/tickets?limit=1&cursor="+next).Want(200)
	s.Get(mia.Token(), "/api/tickets?limit=1&kind=held&cursor="+next).Want(400) // a cursor is bound to its filter
	s.Get(ann.Token(), "/api/tickets?limit=1&cursor="+next).Want(400)
}
