// Package linktest has the one table of examples for all code that finds links. The definition is internal/text/links,
// and the table gives the reason wherever another finder differs from it.
package linktest

import (
	"slices"
	"testing"
)

// A Finder is a part of the server that looks for links.
type Finder string

// The finders.
const (
	Definition  Finder = "internal/text/links"
	Conditions  Finder = "the field links.count"
	Version1    Finder = "version 1 of conditions"
	LinksRule   Finder = "the links rule"
	SpamRule    Finder = "the spam rule"
	Raids       Finder = "raid detection"
	Patterns    Finder = "the patterns of builder templates"
	Suggestions Finder = "rules suggested from a ticket"
	Matrix      Finder = "attachment names in Matrix"
)

// A difference names the finders that give the opposite answer.
type difference struct {
	reason  string
	finders []Finder
}

func except(reason string, finders ...Finder) difference { return difference{reason, finders} }

type example struct {
	text        string
	isLink      bool
	differences []difference
}

func link(text string, d ...difference) example { return example{text, true, d} }

func noLink(text string, d ...difference) example { return example{text, false, d} }

var (
	frozen   = except("replays depend on its results", Version1)
	trained  = except("its models were trained with fewer endings", SpamRule)
	noDomain = except("it needs a domain", Raids, Suggestions)
)

var examples = []example{
	link("https://alder.com"),
	link("https://alder.it"),
	link("HTTP://ALDER.US/Boots"),
	link("https://alder.photography/a?b=c"),
	link("ftp://alder.ch"),
	link("https://ann:secret@alder.it:8443/"),
	link("[boots](https://alder.it)"),
	link("https://пример.рф"),
	link("http://203.0.113.7/boots"),
	link("http://alder/boots", noDomain),
	link("http://192.168.1.1/", except("nobody can advertise a private address", SpamRule)),
	noLink("http://[2001:db8::1]/",
		except("only the definition misses IPv6, and replays depend on it", Version1, LinksRule, SpamRule, Patterns)),

	link("www.alder.it"),
	link("alder.com"),
	link("ALDER.COM"),
	link("alder.de"),
	link("alder.co.uk"),
	link("alder.tk"),
	link("alder.pl", except("an attachment with this ending is a Perl script", Matrix)),
	link("alder.shop/sale"),
	link("alder.ly/x"),
	link("alder.ch", frozen, trained),
	link("alder.casino", frozen, trained),
	link("alder.store/sale", frozen, trained),
	link("alder-boots.live", frozen, trained),

	noLink("the boots"),
	noLink("version 1.5"),
	noLink("setup.py"),
	noLink("the end.it was good"),
	noLink("alder.community"),
	noLink("alder.shop", except("it acts only on many links or on a disguise", LinksRule, Raids)),
	noLink("alder.pt/botas", except("it knows all public suffixes", Raids)),
	noLink("alder . com", except("spammers hide links in this way", SpamRule), frozen),
	noLink("ann@alder.com", except("an email address can imitate a domain too", LinksRule)),
	noLink("logger.info(x)", except("it does not recognize calls", LinksRule, SpamRule, Patterns), frozen),
}

// Check compares a finder with the table. hasLink gets each example at the end of a sentence.
func Check(t *testing.T, finder Finder, hasLink func(text string) bool) {
	t.Helper()
	for _, e := range examples {
		want := e.isLink
		reason := "as in the definition"
		for _, d := range e.differences {
			if slices.Contains(d.finders, finder) {
				want = !e.isLink
				reason = d.reason
			}
		}

		if got := hasLink("Look at " + e.text); got != want {
			t.Errorf("%s: %q is a link: got %t, want %t (%s)", finder, e.text, got, want, reason)
		}
	}
}
