package model

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// These tests fetch every GET route as someone whose access has ended, or has never begun. They do not use the model's
// prediction of who may see a marker, so they also fail if the model and the server agree on a leak.

// playAccess runs check on a server whose rules publish everything.
func playAccess(t *testing.T, check func(*world)) {
	shortrun.Skip(t, "crawls every route")
	t.Parallel()
	f := attempt(t, func(w *world) {
		w.start(w.withEmail)
		w.populate()
		w.setRules(false)
		check(w)
	})
	if f != nil {
		t.Errorf("The check %q failed.\n\n%s", f.check, f.detail)
	}
}

func (w *world) named(name string) *person {
	return filter(w.people, func(p *person) bool { return p.name == name })[0]
}

// writeThread publishes a topic and an answer, and returns their items and their words.
func (w *world) writeThread(space string, author, answerer *person) (items []*item, words []string) {
	for range 3 {
		words = append(words, w.newMarker(uint64(len(w.markers))<<20+7, "a secret", (*person).operator).word)
	}

	post := &item{space: space, author: author}
	post.id = createdID(w.call(author, "POST", "/api/posts",
		object{"title": words[0], "body": commonWord + " " + words[1], "space": space}))
	w.expectWord(answerer, "/api/feed/"+post.id, words[0])

	answer := &item{space: space, author: answerer, post: post}
	answer.id = createdID(w.call(answerer, "POST", "/api"+post.path()+"/comments",
		object{"text": commonWord + " @ann @bob " + words[2]}))
	w.expectWord(author, "/api/search?spaces=all&q="+commonWord, words[2])
	return []*item{post, answer}, words
}

func (w *world) expectWord(p *person, url, word string) {
	w.expect(p, url, &marker{word: word, what: "which it should serve"})
}

// checkDenied fetches each URL of each GET route for the items, and fails if any response has one of the words.
func (w *world) checkDenied(p *person, items []*item, words []string) {
	var leaks []string
	routes := filter(w.routes, func(r route) bool { return r.method == "GET" })
	for _, r := range routes {
		for _, url := range w.urls(r, items) {
			got := w.get(p, url)
			text := got.Body + got.Header.Get("Location")
			if slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) }) {
				leaks = append(leaks, r.pattern)
				break
			}
		}
	}

	if len(leaks) > 0 {
		fail("access", "%s reads secrets on %d of %d routes: %q", p.name, len(leaks), len(routes), leaks)
	}
}

func (w *world) checkNoEmailHas(p *person, words []string) {
	for w.smtp.Waiting() > 0 {
		mail := w.smtp.Next()
		text := mail.Header.Get("Subject") + mail.Text
		if mail.To == p.email && slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) }) {
			fail("access", "%s gets an email with a secret: %s", p.name, text)
		}
	}
}

func TestBanEndsReadingOnEveryRoute(t *testing.T) {
	for name, path := range map[string]string{"club": "/api/spaces/club/sanctions", "server": "/api/sanctions"} {
		t.Run(name, func(t *testing.T) {
			playAccess(t, func(w *world) {
				ann, bob, cal := w.named("ann"), w.named("bob"), w.named("cal")
				w.call(ann, "PUT", "/api/spaces/club/follow", object{"level": "all"})
				items, words := w.writeThread(club, bob, cal)
				w.expectWord(ann, items[0].path(), words[2])
				w.call(ann, "PUT", "/api/users/me/bookmarks/"+items[0].id, nil)

				w.call(w.operator, "POST", path, object{"user": ann.id, "kind": "ban", "reason": "Rude."})
				w.expectWord(ann, "/api/users/me/sanctions", "Rude.")
				laterItems, laterWords := w.writeThread(club, cal, bob)
				w.checkDenied(ann, slices.Concat(items, laterItems), slices.Concat(words, laterWords))
				w.checkNoEmailHas(ann, laterWords)
			})
		})
	}
}

func TestFormerOperatorsKeyReadsNothing(t *testing.T) {
	departures := map[string]func(w *world, p *person){
		"demoted":  func(w *world, p *person) { w.setRole(p, club, "member") },
		"disabled": func(w *world, p *person) { w.call(w.operator, "POST", "/api/users/"+p.id+"/disable", nil) },
	}
	for name, depart := range departures {
		t.Run(name, func(t *testing.T) {
			playAccess(t, func(w *world) {
				olga := w.signUp("olga")
				w.setRole(olga, club, "operator")
				key := w.addPerson("her key", apiKey)
				w.eventually("key", func() error {
					r := w.try(olga, "POST", "/api/keys", object{"name": "Robot", "space": club,
						"scopes": []string{"read", "write", "moderate", "rules", "events", "judge"}})
					if key.token = r.Field("key"); key.token == "" {
						return fmt.Errorf("%s gets no key: %s", olga.name, r.Body)
					}
					return nil
				})
				items, words := w.writeThread(club, w.named("ann"), w.named("bob"))
				w.expectWord(key, "/api/feed/"+items[0].id, words[2])

				depart(w, olga)
				laterItems, laterWords := w.writeThread(club, w.named("bob"), w.named("ann"))
				w.checkDenied(key, slices.Concat(items, laterItems), slices.Concat(words, laterWords))
			})
		})
	}
}

func TestStrangerCannotJoinAndRead(t *testing.T) {
	playAccess(t, func(w *world) {
		items, words := w.writeThread(forum, w.named("ann"), w.named("bob"))
		w.call(w.operator, "PATCH", "/api/site", object{"private": true})

		stranger := w.addPerson("a stranger", account)
		credentials := object{"email": "stranger@example.org", "password": testserver.Password}
		w.call(stranger, "POST", "/api/users/signup", credentials)
		if r := w.try(stranger, "POST", "/api/token", credentials); r.Status != 200 { // the address comes first
			w.confirmAddress()
		}
		stranger.keepTokens(w.call(stranger, "POST", "/api/token", credentials))
		w.checkDenied(stranger, items, words)
	})
}

func (w *world) confirmAddress() {
	for {
		if link := verifyLink.FindStringSubmatch(w.smtp.Next().Text); link != nil {
			w.call(&person{}, "POST", "/api/users/verify/confirm", object{"token": link[1]})
			return
		}
	}
}

func TestPagesAreServedOnlyToThoseWhoNameThem(t *testing.T) {
	playAccess(t, func(w *world) {
		const path, title, text = "zqpreview", "zqdraftti", "zqcomment"
		cyd, dee := w.named("cyd"), w.named("dee")
		w.call(cyd, "PUT", "/api/spaces/blog/follow", object{"level": "all"})
		items, _ := w.writeThread(blog, w.named("ann"), w.named("bob"))

		page := blogOrigin + "/p/" + path
		r := w.call(dee, "POST", "/api/embed/comments?space=blog",
			object{"url": page, "title": title, "text": commonWord + " " + text})
		w.expectWord(w.named("a visitor"), "/api/embed/thread?space=blog&url="+page, text)
		w.expectWord(w.named("a visitor"), "/api/feed/"+r.Field("postId"), text)
		w.expectWord(w.operator, "/api/search?spaces=all&q="+commonWord, text)
		w.expectWord(w.named("the blog's key"), "/api/feed?space=blog", r.Field("postId"))

		words := []string{path, title, text, r.Field("postId"), r.Field("id")}
		for _, p := range []*person{w.named("a visitor"), w.named("a guest"), cyd} {
			w.checkDenied(p, items, words)
		}
		w.checkNoEmailHas(cyd, words)
	})
}
