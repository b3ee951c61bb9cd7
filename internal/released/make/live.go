package main

import (
	"encoding/json"
	"log"
	"net/http"

	"ticketing/internal/released"
)

const advertising = "Check out my channel http://spam.example and SUBSCRIBE!!!"

// live has people write, report, moderate and appeal.
func (t *town) live() {
	operator := t.person("operator")
	mo, ada, bob := t.person("mo", "user", "moderator"), t.person("ada"), t.person("bob")
	t.items(ada, bob)
	t.rule(operator)
	held := t.write(ada, "held", object{"title": "My reading list", "body": "See https://bit.ly/3xample for all of it."})
	good := t.write(bob, "held", object{"post": t.ids["post"][0], "text": "Short: https://tinyurl.com/another one."})
	t.write(bob, "held", object{"title": "Still open", "body": "It is at https://goo.gl/example, too."})
	t.post(mo, "/api/tickets/"+t.ticketOf(mo, good)+"/claim", nil)
	t.post(mo, "/api/tickets/"+t.ticketOf(mo, good)+"/decide", object{"outcome": "approve", "note": "A harmless link."})
	t.post(mo, "/api/tickets/"+t.ticketOf(mo, held)+"/decide", object{"outcome": "reject", "note": "Name the page itself."})
	t.until("the decisions are known", func() bool { return t.decided(ada, held) == "rejected" && t.decided(bob, good) == "approved" })
	t.made("ticket", ada, "/api/tickets", object{"kind": "appeal", "postId": t.ids["post"][len(t.ids["post"])-2], "text": "It is my own page."})
	report := t.made("ticket", bob, "/api/tickets", object{"kind": "report", "subjectKind": "post", "subject": t.ids["post"][1], "text": "This is off topic."})
	t.post(mo, "/api/tickets/"+report+"/notes", object{"text": "Between us: it is not.", "visible": false})
	t.made("ticket", ada, "/api/tickets", object{"kind": "report", "subjectKind": "comment", "subject": t.ids["comment"][0], "text": "Not kind."})
	question := t.made("ticket", bob, "/api/tickets", object{"kind": "support", "text": "How do I change my name?"})
	t.post(mo, "/api/tickets/"+question+"/decide", object{"outcome": "answered", "note": "In your settings."})
	t.post(mo, "/api/tickets/"+t.made("ticket", ada, "/api/tickets", object{"kind": "support", "text": "Who runs this place?"})+"/escalate", object{"text": "For an operator."})
	t.format5(operator, mo, ada, bob)
	t.leave(operator)
	t.until("all nodes have their replicas", func() bool {
		status := t.do(operator, http.MethodGet, "/api/cluster", nil)
		return len(status["moves"].([]any))+len(status["faults"].([]any)) == 0
	})
}

// items are what the built-in rules approve and reject, an edited one of each kind, and deleted ones.
func (t *town) items(ada, bob *released.Person) {
	first := t.write(ada, "approved", object{"title": "Hello", "body": "First post."})
	second := t.write(bob, "approved", object{"title": "Gärten im März", "body": "What do you sow?\n\nPeas & <b>beans</b>, 🌱."})
	remark := t.write(bob, "approved", object{"post": t.ids["post"][0], "text": "What a lovely place."})
	t.write(ada, "approved", object{"post": t.ids["post"][0], "text": "Is it not?"})
	t.write(bob, "rejected", object{"post": t.ids["post"][0], "text": advertising})
	t.write(bob, "rejected", object{"title": "My channel", "body": advertising})
	t.change(ada, http.MethodPatch, first, object{"body": "First post, and I have more to say."})
	t.change(bob, http.MethodPatch, remark, object{"text": "What a lovely place this is."})
	t.change(bob, http.MethodDelete, t.write(bob, "approved", object{"title": "By mistake", "body": "Never mind."}), nil)
	t.change(ada, http.MethodDelete, t.write(ada, "approved", object{"post": t.ids["post"][1], "text": "Wrong thread."}), nil)
	for _, path := range []string{first, second, remark} {
		t.decided(ada, path)
	}
}

// change edits or deletes an item as it is now.
func (t *town) change(who *released.Person, method, path string, in any) {
	if err := who.Change(t.base, method, path, in); err != nil {
		log.Panic(err)
	}
}

// leave has one account disabled and one removed, whose texts stay.
func (t *town) leave(operator *released.Person) {
	dee, rem := t.person("dee"), t.person("rem")
	t.write(dee, "approved", object{"title": "Before I go", "body": "I was here."})
	t.write(rem, "approved", object{"post": t.ids["post"][0], "text": "So was I."})
	users := t.ids["user"]
	t.post(operator, "/api/users/"+users[len(users)-2]+"/disable", nil)
	t.do(rem, http.MethodDelete, "/api/users/me", object{"password": rem.Password})
	t.people = t.people[:len(t.people)-2]
}

// record asks everything as everybody.
func (t *town) record() (r released.Record) {
	visitor := &released.Person{Name: "nobody"}
	for _, p := range append(t.people, visitor) {
		if p.Email != "" {
			if err := p.SignIn(t.base, map[string]string{"refreshToken": p.Refresh}); err != nil {
				log.Panic(err)
			}
		}
		for _, path := range t.questions() {
			status, body, err := p.Ask(t.base, http.MethodGet, path, nil)
			if err != nil {
				log.Panic(err)
			}
			if status < http.StatusMultipleChoices || status == http.StatusNotFound {
				r.Answers = append(r.Answers, released.Answer{Who: p.Name, Path: path, Status: status, Body: json.RawMessage(body)})
			}
		}
		r.People = append(r.People, *p)
	}
	return r
}

// questions are the paths that tell what there is.
func (t *town) questions() []string {
	all := []string{"/api/users/me", "/api/users/me/posts?limit=100", "/api/users/me/comments?limit=100", "/api/users/me/notices?limit=100", "/api/users/me/sessions",
		"/api/posts?limit=100", "/api/feed?limit=100", "/api/search?q=lovely", "/api/tickets?limit=100", "/api/tickets?state=closed&limit=100", "/api/tickets/counts",
		"/api/plugins/house/versions", "/api/plugins/house/history", "/api/rules/house", "/api/decisions?limit=100", "/.well-known/jwks.json"}
	all = append(all, format5Questions...)
	for _, id := range t.ids["post"] {
		all = append(all, "/api/posts/"+id, "/api/feed/"+id+"?limit=100", "/api/posts/"+id+"/comments?limit=100")
	}
	for _, id := range append(t.ids["post"], t.ids["comment"]...) {
		all = append(all, "/api/decisions?subject="+id)
	}
	for _, id := range t.ids["ticket"] {
		all = append(all, "/api/tickets/"+id)
	}
	for _, id := range t.ids["user"] {
		all = append(all, "/api/users/"+id+"/history")
	}
	return all
}
