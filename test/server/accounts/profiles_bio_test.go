package accounts_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryBio(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("Ann", "member", "chess")
	bob := s.MemberOf("Bob", "moderator", "chess")

	s.Post(ann, domain.FirstSpace, "Hello")
	s.SetRules("", `{"name": "Casinos", "action": "reject",
		"when": {"field": "text", "op": "containsWord", "value": ["casino"]}}`)

	s.Get(ann.Token(), "/account/profile").Want(200, `name="bio"`)
	form := url.Values{"name": {"Ann Lee"}, "bio": {"I play <b>chess</b>."}}
	assert.Equal(t, "after saving", s.Do(ann.Token(), "POST", "/account/profile", form.Encode()).Location(), "/u/ann")
	s.Get(bob.Token(), "/u/ann").Want(200, "Ann Lee", "I play &lt;b&gt;chess&lt;/b&gt;.")

	for _, bio := range []string{"Visit my casino.", strings.Repeat("a", domain.MaxBio+1), "a\x00b"} {
		assert.Equal(t, "refusing "+bio, testserver.StatusOf(ann.SetBio(s.Ctx, bio)), 400)
	}

	assert.Equal(t, "a space's moderator", testserver.StatusOf(nil, bob.RemoveBio(s.Ctx, ann.ID)), 403)
	assert.Equal(t, "the bio", must(ann.Profile(s.Ctx, "ann")).Bio, "I play <b>chess</b>.")

	s.Get(ann.Token(), "/api/users/me").Want(200, `"bio":"I play`)

	s.Get(s.Operator.Token(), "/u/ann").Want(200, "Remove bio")
	report := s.Do(bob.Token(), "POST", "/api/users/"+ann.ID.String()+"/report", `{"text":"The bio."}`)
	ticket := "/queue/" + report.Field("ticket")
	account := "/people/" + ann.ID.String()
	for _, path := range []string{ticket, account} {
		s.Get(s.Operator.Token(), path).Want(200, "I play &lt;b&gt;chess", "Remove bio")
	}

	removal := s.Do(s.Operator.Token(), "POST", account+"/bio?back="+ticket, "")
	assert.Equal(t, "after the removal", removal.Location(), ticket)
	s.Get(ann.Token(), "/dashboard").Want(200, "A moderator removed your bio")
	s.Get(ann.Token(), "/api/users/me/notices").Want(200, `"kind":"profile"`, `"unread":1`)
	for _, bio := range []string{"I play <b>chess</b>.", "i  PLAY <b>chess</b>!"} {
		assert.Equal(t, "saving again "+bio, testserver.StatusOf(ann.SetBio(s.Ctx, bio)), 400)
	}

	assert.Equal(t, "the removed bio", must(s.Operator.Profile(s.Ctx, "ann")).Bio, "")
	must(ann.SetBio(s.Ctx, "I play go."))

	ban := `{"until":"` + s.Now().Add(time.Hour).Format(time.RFC3339) + `","reason":"Spam."}`
	s.Do(s.Operator.Token(), "POST", "/api/users/"+ann.ID.String()+"/suspend", ban).Want(200)
	s.Get(ann.Token(), "/api/users/me").Want(200, `"suspension"`)
}

func TestHeldBio(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("Ann", "member", "chess")
	bob := s.MemberOf("Bob", "moderator", "chess")

	s.Post(ann, domain.FirstSpace, "Hello")
	s.SetRules("", `{"name": "Shops", "action": "hold",
		"when": {"field": "text", "op": "containsWord", "value": ["shop"]}}`)
	const old, first, second = "I play chess.", "I run a <b>shop</b>.", "My shop is closed."
	wantBio := func(published, pending string) (ticket domain.ID) {
		t.Helper()
		s.Until("the bio is "+published+" and the held one "+pending, func() bool {
			me := must(ann.Me(s.Ctx))
			open := ""
			for _, one := range s.OpenTickets() {
				ticket = one.ID
				open += one.Text
			}
			return me.Bio == published && me.PendingBio == pending && open == pending
		})
		assert.Equal(t, "the public bio", must(bob.Profile(s.Ctx, "ann")).Bio, published)
		return ticket
	}

	must(ann.SetBio(s.Ctx, old))
	saved := s.Do(ann.Token(), "POST", "/account/profile", url.Values{"name": {"Ann"}, "bio": {first}}.Encode())
	s.Get(ann.Token(), saved.Location()).Want(200, "held for review", "&lt;b&gt;shop")
	ticket := wantBio(old, first)
	s.Get(s.Operator.Token(), "/queue/"+ticket.String()).Want(200, "&lt;b&gt;shop", `value="approve"`)
	s.Get(s.Operator.Token(), "/queue").Want(200, `<span class="grounds"><bdi>It meets a condition of this site.`)
	assert.Equal(t, "a space's moderator", testserver.StatusOf(bob.Ticket(s.Ctx, ticket)), 404)
	assert.Equal(t, "the author decides", testserver.StatusOf(ann.Decide(s.Ctx, ticket, "*", "approve", "")), 403)
	s.Get(ann.Token(), "/api/users/me/export").Want(200, `"pendingBio"`)

	must(s.Operator.Decide(s.Ctx, ticket, "*", "reject", "No advertising."))
	wantBio(old, "")
	s.Get(ann.Token(), "/dashboard").Want(200, "The bio was rejected.", "No advertising.")
	assert.Equal(t, "the rejected bio again", testserver.StatusOf(ann.SetBio(s.Ctx, first)), 400)

	must(s.Operator.Undo(s.Ctx, ticket))
	wantBio(old, first)
	must(s.Operator.Decide(s.Ctx, ticket, "*", "approve", ""))
	wantBio(first, "")
	s.Get(ann.Token(), "/dashboard").Want(200, "The bio was approved.")

	must(ann.SetBio(s.Ctx, second))
	wantBio(first, second)
	must(s.Operator.Undo(s.Ctx, ticket))
	replaced := wantBio(old, second)
	must(ann.SetBio(s.Ctx, first))
	wantBio(old, first)
	assert.Equal(t, "approving a replaced bio",
		testserver.StatusOf(s.Operator.Decide(s.Ctx, replaced, "*", "approve", "")), 409)
	must(ann.SetBio(s.Ctx, old))
	wantBio(old, "")
	assert.Equal(t, "notifications without a decision", must(ann.Notices(s.Ctx, client.Page{})).Unread, 0)

	must(ann.SetBio(s.Ctx, second))
	ticket = wantBio(old, second)
	ban := s.Do(s.Operator.Token(), "POST", "/api/sanctions",
		`{"user": "`+ann.ID.String()+`", "kind": "ban", "reason": "Spam.", "removeContent": true}`).Field("id")
	s.Until("the ban has rejected the bio", func() bool {
		return len(s.OpenTickets()) == 0 && must(ann.Me(s.Ctx)).PendingBio == ""
	})

	s.Do(s.Operator.Token(), "POST", "/api/sanctions/"+ban+"/undo", "").Want(200)
	assert.Equal(t, "the ticket after the ban is undone", wantBio(old, second), ticket)
	must(0, ann.RemoveMe(s.Ctx, testserver.Password))
	s.Until("the tickets are closed and erased", func() bool {
		all := s.Get(s.Operator.Token(), "/api/tickets?state=closed").Body
		return strings.Count(all, `"bio"`) == 4 && !strings.Contains(all, "shop")
	})
}

func TestCrisisInABioIsUrgent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	const crisis = "I am going to kill myself tonight."
	const spam = "Subscribe to my channel, make money online, click here for a free gift card: https://bit.ly/x "
	ann := s.MemberOf("Ann", "member", "chess")
	assert.Equal(t, "a bio that an earlier rule rejects", testserver.StatusOf(ann.SetBio(s.Ctx, spam)), 400)
	must(ann.SetBio(s.Ctx, spam+crisis))
	s.Until("a ticket is open", func() bool { return len(s.OpenTickets()) == 1 })
	s.Get(s.Operator.Token(), "/queue/"+s.OpenTickets()[0].ID.String()).Want(200, "How to respond", "Urgent")
}
