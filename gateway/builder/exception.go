package builder

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/conditions"
)

// An Exception describes content that a rule should have let pass, by one of Words, Domain and Authors.
type Exception struct {
	Space     string
	From      string // a rule of the builder, or else a plugin
	Words     string
	Domain    string
	Authors   []string
	Decisions []domain.ID // the mistakes, which become tests
}

// Path returns the path of the editor with a new allow rule for the exception.
func (x *Exception) Path() string {
	query := url.Values{"from": {x.From}, "words": {x.Words}, "domain": {x.Domain}, "author": x.Authors}
	for _, id := range x.Decisions {
		query.Add("decision", id.String())
	}
	query.Set("space", x.Space)
	for name := range query {
		if query.Get(name) == "" {
			query.Del(name)
		}
	}
	return Path + "/exception?" + query.Encode()
}

// EditPath returns the path of the editor with the rule itself, and with tests that it must not match the mistakes.
func (x *Exception) EditPath() string {
	return (&Exception{Space: x.Space, From: x.From, Decisions: x.Decisions}).Path()
}

// ExceptionPage opens the editor for the path of an [Exception]. It saves nothing.
func (g *Handlers) ExceptionPage(c *edge.Call) error {
	x, err := parseException(c)
	if err != nil {
		return err
	}
	set, err := g.load(c)
	if err != nil {
		return err
	}
	when, subject := x.condition()
	var d *draft
	if subject != "" {
		name := []rune(strings.Replace(g.Language(g.LanguageOf(c)).Say("Exception: {1}"), "{1}", subject, 1))
		d = draftOf(&conditions.Rule{
			Name:   string(name[:min(len(name), conditions.MaxName)]),
			Action: conditions.Allow,
			Exempt: []string{x.From},
			When:   when,
		})
	} else if r := set.find(x.From); r != nil {
		d = draftOf(r)
		d.Original, d.Base = r.Name, fingerprint(*r)
	} else {
		return errNoRule
	}
	for _, id := range x.Decisions {
		d.Marks[id.String()] = subject != ""
	}
	v, err := g.newEditor(c, d, set)
	if err != nil {
		return err
	}
	return g.showEditor(c, http.StatusOK, v)
}

func parseException(c *edge.Call) (*Exception, error) {
	query, err := url.ParseQuery(string(c.URI().QueryString()))
	if err != nil || query.Get("from") == "" || len(query["decision"]) > conditions.MaxTests {
		return nil, domain.Errorf(domain.Invalid, "This link to an exception is incomplete or damaged.")
	}
	x := &Exception{
		From:    query.Get("from"),
		Words:   query.Get("words"),
		Domain:  query.Get("domain"),
		Authors: slices.Compact(slices.Sorted(slices.Values(query["author"]))),
	}
	for _, text := range query["decision"] {
		id, err := domain.ParseID(text)
		if err != nil {
			return nil, domain.InvalidField("decision", "This is not a valid ID.")
		}
		x.Decisions = append(x.Decisions, id)
	}
	return x, nil
}

// condition returns what the exception matches, and a few words for its name. They are empty if it matches nothing.
func (x *Exception) condition() (when conditions.Node, subject string) {
	switch {
	case x.Domain != "":
		return leaf(conditions.FieldLinkDomain, conditions.OpInDomains, x.Domain), x.Domain
	case len(x.Authors) > 0:
		return leaf(conditions.FieldAuthorID, conditions.OpEquals, x.Authors), x.From
	case strings.ContainsFunc(x.Words, unicode.IsLetter) && !strings.Contains(x.Words, "*"):
		return leaf(conditions.FieldContent, conditions.OpContainsWord, x.Words), x.Words
	}
	return leaf(conditions.FieldContent, conditions.OpContains, x.Words), x.Words
}
