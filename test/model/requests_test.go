package model

import (
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"ticketing/test/testutil/browser"
)

// A failure ends a sequence.
type failure struct {
	check, detail string
	route         string   // the pattern that was being crawled, if any
	moves         int      // how many times the data had moved to a new server
	seeds         []uint64 // of the steps that had run
}

func fail(check, format string, args ...any) {
	panic(&failure{check: check, detail: fmt.Sprintf(format, args...)})
}

// eventually repeats a check until it returns nil.
func (w *world) eventually(check string, f func() error) {
	pause := time.Millisecond
	tick := time.NewTicker(pause)
	defer tick.Stop()
	for end := time.Now().Add(w.patience); ; <-tick.C {
		err := f()
		if err == nil {
			return
		}
		if time.Now().After(end) {
			fail(check, "%v", err)
		}
		pause = min(2*pause, time.Second)
		tick.Reset(pause)
	}
}

type (
	response = browser.Response
	object   = map[string]any
)

// noRedirects also asks for no compression, which would only take time on loopback.
var noRedirects = &http.Client{
	Transport:     &http.Transport{DisableCompression: true},
	CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
}

// do sends a request as a person, and repeats it if their access token has expired.
func (w *world) do(p *person, method, path, body string, headers ...string) response {
	r := w.sendAs(p, method, path, body, headers...)
	if r.Status == http.StatusUnauthorized && strings.Contains(r.Body, "token_expired") && w.refresh(p) {
		return w.sendAs(p, method, path, body, headers...)
	}
	return r
}

// sendAs repeats a request while the server is unavailable.
func (w *world) sendAs(p *person, method, path, body string, headers ...string) (r response) {
	if p.token != "" {
		headers = append(headers, "Authorization", "Bearer "+p.token)
	}
	if p.kind == widgetUser {
		headers = append(headers, "Origin", blogOrigin)
	}
	w.eventually("availability", func() error {
		if r = browser.Send(w.t, noRedirects, method, w.url+path, body, headers...); r.Status == 503 && w.cluster {
			return fmt.Errorf("%s %s: %s", method, path, r.Body)
		}
		return nil
	})
	if r.Status == http.StatusInternalServerError {
		fail("internal error", "%s: %s %s: %s", p.name, method, path, r.Body)
	}
	return r
}

func (w *world) get(p *person, path string) response { return w.do(p, "GET", path, "") }

// read decodes the response to a GET request.
func (w *world) read(p *person, path string, into any) error {
	r := w.get(p, path)
	if r.Status != http.StatusOK {
		return fmt.Errorf("%s gets %d for %s: %.300s", p.name, r.Status, path, r.Body)
	}
	return json.Unmarshal([]byte(r.Body), into)
}

// try sends JSON.
func (w *world) try(p *person, method, path string, body object) response {
	text, headers := []byte(nil), []string{"Content-Type", "application/json", "If-Match", "*"}
	if body != nil {
		text = must(json.Marshal(body))
	}
	if w.requests++; w.cluster { // so that a repeated request has no further effect
		headers = append(headers, "Idempotency-Key", fmt.Sprint("request-", w.requests))
	}
	return w.do(p, method, path, string(text), headers...)
}

// call sends JSON, and the request must succeed.
func (w *world) call(p *person, method, path string, body object) response {
	return w.accepted(p, method, path, w.try(p, method, path, body))
}

func (w *world) accepted(p *person, method, path string, r response) response {
	if r.Status >= 400 {
		text, _ := r.Form("")
		fail("refusal", "%s: %s %s: %d %.600s", p.name, method, path, r.Status, text)
	}
	route := w.routes.match(method, path)
	if route == "POST /api/users/{id}/report" || route == "POST /api/spaces/{space}/reports" {
		w.otherReports++
	}
	if w.action != nil && !slices.Contains(w.action.routes, route) {
		fail("route list", "the action %q does not list %s", w.action.name, route)
	}
	return r
}

// submit opens a page and sends its form, or presses its button, whose action has the given path. The fields are pairs
// of names and values.
func (w *world) submit(p *person, page, action string, fields ...string) response {
	var body string
	attribute := regexp.MustCompile(`action="(` + action + `(\?[^"]*)?)"`)
	w.eventually("form", func() error {
		r := w.get(p, page)
		found := attribute.FindStringSubmatch(r.Body)
		if found == nil {
			return fmt.Errorf("%s finds no form for %s on %s (%d)", p.name, action, page, r.Status)
		}
		action = html.UnescapeString(found[1])
		_, form := r.Form(action)
		for pair := range slices.Chunk(fields, 2) {
			form.Set(pair[0], pair[1])
		}
		body = form.Encode()
		return nil
	})
	r := w.do(p, "POST", action, body, "Content-Type", "application/x-www-form-urlencoded")
	return w.accepted(p, "POST", action, r)
}

var idPattern = regexp.MustCompile(`[0-9a-z]{26}`)

// createdID returns the ID in a JSON response, or the last one in a redirect.
func createdID(r response) string {
	if r.Status != http.StatusSeeOther {
		return r.Field("id")
	}
	ids := idPattern.FindAllString(r.Header.Get("Location"), -1)
	if len(ids) == 0 {
		fail("redirect", "%s has no ID", r.Header.Get("Location"))
	}
	return ids[len(ids)-1]
}

// inSpace adds the space to a path's query.
func inSpace(path, space string) string {
	switch {
	case space == forum:
		return path
	case strings.Contains(path, "?"):
		return path + "&space=" + space
	}
	return path + "?space=" + space
}

// toggle returns the method of the API, and the value of the button, that switch something on or off.
func toggle(on bool) (method, value string) {
	if on {
		return "PUT", "1"
	}
	return "DELETE", "0"
}
