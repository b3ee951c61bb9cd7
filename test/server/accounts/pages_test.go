package accounts_test

import (
	"html"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
)

var hrefs = regexp.MustCompile(`href="(/[^"#]*)`)

func (r response) links() (all []*url.URL) {
	for _, m := range hrefs.FindAllStringSubmatch(r.Body, -1) {
		all = append(all, must(url.Parse(html.UnescapeString(m[1]))))
	}
	return all
}

func TestSignInLinksKeepNext(t *testing.T) {
	s := newServer(t)
	thread := "/posts/" + s.publish(s.signUp("ann@example.org"), "Gardens")
	next := "?next=" + url.QueryEscape(thread)
	for _, path := range []string{thread, "/login" + next, "/signup" + next, "/reset" + next} {
		for _, link := range s.do("", "GET", path, nil).want(200).links() {
			entry := link.Path == "/login" || link.Path == "/signup" || link.Path == "/reset"
			if entry && link.Query().Get("next") != thread {
				t.Errorf("%s links to %s", path, link)
			}
		}
	}

	// The destination also survives the detour through the mailbox.
	cookies := map[string]string{}
	send := func(method, path string, body any) response {
		r := s.do("", method, path, body, "Cookie", strings.Join(slices.Collect(maps.Values(cookies)), "; "))
		for _, c := range (&http.Response{Header: r.Header}).Cookies() {
			cookies[c.Name] = c.Name + "=" + c.Value
		}
		return r
	}
	form := url.Values{"email": {"ann@example.org"}}
	page := send("GET", "/reset"+next, nil).Body
	for _, m := range regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`).FindAllStringSubmatch(page, -1) {
		form.Add(m[1], m[2])
	}
	send("POST", "/reset", form.Encode()).want(200)
	form = url.Values{"csrf_token": form["csrf_token"], "token": {s.link("ann@example.org", "/reset")},
		"password": {newPassword}}
	if to := send("POST", "/reset", form.Encode()).want(303).Header.Get("Location"); to != "/login"+next {
		t.Errorf("a reset leads to %s", to)
	}
}

func TestSuspendedUsersSeeNoDeadControls(t *testing.T) {
	s := newServer(t)
	ann, bob := s.signUp("ann@example.org"), s.signUp("bob@example.org")
	post, quiet := s.publish(ann, "Gardens"), s.publish(ann, "Trains")
	s.do(ann.token, "POST", "/api/posts/"+post+"/comments", object{"text": "Wide tires."}).want(201)
	s.do("", "GET", "/posts/"+post, nil).has("Wide tires.")
	s.join("empty", ann)
	dead := regexp.MustCompile(`href="[^"]*(/new|/edit|\?reply=)|action="/account/name"|Write the first|Be the first`)
	for u, paths := range map[user][]string{
		ann: {"/", "/spaces/empty", "/posts/" + post, "/posts/" + quiet, "/dashboard", "/account"},
		bob: {"/dashboard", "/posts/" + post},
	} {
		s.suspend(u)
		for _, path := range paths {
			if found := dead.FindAllString(s.do(u.token, "GET", path, nil).want(200).Body, -1); found != nil {
				t.Errorf("%s offers %q", path, found)
			}
		}
	}
	// Anybody may report: only moderators read reports.
	s.do(bob.token, "POST", "/api/tickets", object{"kind": "report", "postId": post, "text": "A threat."}).want(201)
}

func TestDeletedUserIsTranslated(t *testing.T) {
	s := newServer(t)
	ann := s.signUp("ann@example.org")
	post, own := s.publish(ann, "Gardens"), s.publish(user{token: s.Operator.Token()}, "Trains")
	s.do(ann.token, "POST", "/api/posts/"+own+"/comments", object{"text": "A reply."}).want(201)
	s.equal("unread notifications", must(s.Operator.Notices(t.Context(), client.Page{})).Unread, 1)
	s.remove(ann)
	s.do("", "GET", "/", nil).has("deleted user")
	for _, path := range []string{"/", "/posts/" + post, "/search?q=gardens", "/account", "/dashboard",
		"/posts/" + own, "/people/" + ann.id,
		"/people/" + ann.id + "/posts",
		"/posts/" + post + "/delete", "/posts/" + post + "/edit"} {
		page := s.do(s.Operator.Token(), "GET", path, nil, "Accept-Language", "de").want(200).Body
		if strings.Contains(page, "deleted user") {
			t.Errorf("%s says \"deleted user\" in German", path)
		}
	}
}

func TestStaffTitlesInOtherLanguages(t *testing.T) {
	s := newServer(t)
	ann := s.signUp("ann@example.org")
	for status, names := range map[int][]string{
		400: {"Moderatorin", "Betreiber", "Die Betreiberinnen", "Administratorin 2", "Moderation", "Gelöschtes Konto",
			"Modératrice", "moderadora", "Модератор", "管理员", "운영자"},
		200: {"Moderat", "Treiber", "Everything in moderation", "Modesta"},
	} {
		for _, name := range names {
			if r := s.do(ann.token, "PATCH", "/api/users/me", object{"name": name}); r.Status != status {
				t.Errorf("%s: status %d, want %d", name, r.Status, status)
			}
		}
	}
}
