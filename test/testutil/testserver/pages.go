package testserver

import (
	"html"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
)

// A FormPage is a page with a form that a test fills in and submits, as a user without JavaScript does.
type FormPage struct {
	browser.Response
	Fields url.Values // what the form would send

	site   *Site
	user   Caller
	formID string
}

// OpenForm loads a page. The form is identified by its ID or its action, and need not exist.
func (s *Site) OpenForm(user Caller, path, formID string) *FormPage {
	s.T.Helper()
	blank := &FormPage{site: s, user: user, formID: formID}
	return blank.Load(http.MethodGet, path, nil)
}

// Set returns a copy of the page with pairs of field names and values entered into its form.
func (p *FormPage) Set(changes ...string) *FormPage {
	filled := *p
	filled.Fields = maps.Clone(p.Fields)
	for pair := range slices.Chunk(changes, 2) {
		filled.Fields.Set(pair[0], pair[1])
	}
	return &filled
}

// Submit posts the form with the changes of [FormPage.Set], and returns the next page.
func (p *FormPage) Submit(path string, changes ...string) *FormPage {
	p.site.T.Helper()
	return p.Load(http.MethodPost, path, p.Set(changes...).Fields)
}

// answerAction finds the form of the page that asks about a change of the rules.
var answerAction = regexp.MustCompile(`action="(/moderation/rules/answer[^"]*)"`)

// Answer presses a button, "apply" or "edit", on the page that shows the backtest of a change, and returns the next page.
func (p *FormPage) Answer(button string) *FormPage {
	p.site.T.Helper()
	action := answerAction.FindStringSubmatch(p.Body)
	if action == nil {
		p.site.T.Fatalf("%s asks about no change: %s", p.Path, p.Text())
	}

	_, fields := p.Form(action[1])
	fields.Set("do", button)
	return p.Load(http.MethodPost, action[1], fields)
}

// Save is [FormPage.Submit] for a change of the rules. It applies the change even if the page asks first, as it does
// when a test has few items.
func (p *FormPage) Save(path string, changes ...string) *FormPage {
	p.site.T.Helper()
	next := p.Submit(path, changes...)
	if answerAction.MatchString(next.Body) {
		return next.Answer("apply")
	}
	return next
}

// searchTheRest finds the link on a page whose search has run out of time, as it may on a busy machine.
var searchTheRest = regexp.MustCompile(`href="([^"]+)">Search the rest<`)

// Load sends a request as the page's user, and returns the page that it leads to.
func (p *FormPage) Load(method, path string, form url.Values) *FormPage {
	p.site.T.Helper()
	next := *p
	next.Response = p.site.Follow(p.user.Token(), method, path, form.Encode())
	if link := searchTheRest.FindStringSubmatch(next.Body); link != nil {
		return p.Load(http.MethodGet, html.UnescapeString(link[1]), nil)
	}

	_, next.Fields = next.Form(p.formID)
	return &next
}

// WantText is [browser.Response.WantText], and returns the page for the next step.
func (p *FormPage) WantText(status int, texts ...string) *FormPage {
	p.site.T.Helper()
	p.Response.WantText(status, texts...)
	return p
}

// LacksText fails the test if the page's visible text contains any of the texts.
func (p *FormPage) LacksText(texts ...string) *FormPage {
	p.site.T.Helper()
	assert.Lacks(p.site.T, p.Path, p.Text(), texts...)
	return p
}
