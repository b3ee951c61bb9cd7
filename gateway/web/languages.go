package web

import (
	"bytes"
	"io"
	"slices"
	"strings"
	"sync"

	"golang.org/x/text/language"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
	"ticketing/gateway/web/templates"
)

// edition holds the templates for one language.
type edition struct {
	*translation.Language // nil: English
	Tag                   string
	Name                  string // the language's name in that language
	pages                 *Renderer
	legacyPages           *Renderer // see legacyFuncs
	others                []*edition
}

// editions holds all available editions, with English first.
type editions struct {
	all     []*edition
	matcher language.Matcher
}

// loadEditions builds the editions once, for all gateways in the process.
var loadEditions = sync.OnceValues(func() (*editions, error) {
	const op = "gateway.loadEditions"
	languages, err := translation.Languages()
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	out := &editions{all: []*edition{{Tag: "en", Name: "English"}}}
	tags := []language.Tag{language.English}
	for _, l := range languages {
		out.all = append(out.all, &edition{Language: l, Tag: l.Tag, Name: l.Name()})
		tags = append(tags, language.Make(l.Tag))
	}

	a, err := loadAssets()
	if err != nil {
		return nil, err
	}

	fragments := newFragmentCache()
	for _, e := range out.all {
		e.others = slices.DeleteFunc(slices.Clone(out.all), func(other *edition) bool { return other == e })
		e.pages = newRenderer(a, e.Language, fragments)
		e.legacyPages = newLegacyRenderer(a, e.Language, fragments)
	}
	out.matcher = language.NewMatcher(tags)
	return out, nil
})

// execute renders a page of an edition.
func (g *Web) execute(w io.Writer, in *edition, name string, data any) error {
	if page, ok := data.(*View); ok {
		page.out = w
	}

	if g.Reevaluating() {
		return in.legacyPages.execute(w, name, data)
	}
	return in.pages.execute(w, name, data)
}

// onlyEnglish lists the operator pages that have no translations. They are rendered entirely in English.
var onlyEnglish = map[string]bool{
	"embed_setup.html": true, "manual.html": true,
	"backtest.html": true, "cluster.html": true, "decisions.html": true, "docs.html": true, "member.html": true,
	"appearance.html": true, "audit.html": true, "plugin_training.html": true, "space_presets.html": true,
	"plugin.html": true, "plugin_agreement.html": true, "plugin_change.html": true, "plugin_cost.html": true,
	"import.html": true, "import_undo.html": true, "imports.html": true,
	"admin_policies.html": true, "policy_edit.html": true, "security.html": true,
	"sso.html": true, "sso_apps.html": true, "sso_edit.html": true, "sso_test.html": true,
	"model_edit.html": true, "model_trial.html": true, "models.html": true, "second_opinion.html": true,
	"rule_cards.html": true, "rule_settings.html": true, "script_editor.html": true, "script_new.html": true,
	"plugin_history.html": true, "plugin_lists.html": true, "plugin_logs.html": true, "plugin_resume.html": true,
	"plugin_try.html": true, "plugins.html": true, "programs.html": true, "replay.html": true, "webhook.html": true,
	"webhooks.html": true, "space_settings.html": true, "space_export.html": true,
}

// isStaffPage reports whether a template file belongs to the moderation or admin pages.
func isStaffPage(name string) bool { return staffPages()[name] }

var staffPages = sync.OnceValue(func() map[string]bool {
	names := make(map[string]bool)
	for _, dir := range []string{"admin", "moderation"} {
		entries, _ := templates.Files.ReadDir(dir) // embedded, so it cannot fail
		for _, e := range entries {
			names[e.Name()] = true
		}
	}
	return names
})

// forPage returns the wanted edition if it covers a page, and otherwise the English one.
func (e *editions) forPage(wanted *edition, name string) *edition {
	if onlyEnglish[name] || (!wanted.CoversStaffPages() && isStaffPage(name)) {
		return e.all[0]
	}
	return wanted
}

// byTag returns the edition for a language tag, or nil.
func (e *editions) byTag(tag string) *edition {
	for _, one := range e.all {
		if one.Tag == tag {
			return one
		}
	}
	return nil
}

func (e *editions) tags() (all []string) {
	for _, one := range e.all {
		all = append(all, one.Tag)
	}
	return all
}

// preferred returns the best edition for an Accept-Language header, or nil if none matches.
func (e *editions) preferred(header []byte) *edition {
	const longest = 256 // bytes; browsers send a few dozen
	if len(header) == 0 || len(header) > longest {
		return nil
	}
	first, _, _ := bytes.Cut(header, []byte(","))
	if tag := string(first); tag == "en" || (strings.HasPrefix(tag, "en-") && !strings.Contains(tag, ";")) {
		return e.all[0] // a first entry without a weight has the highest priority
	}
	tags, _, err := language.ParseAcceptLanguage(string(header))
	if err != nil {
		return nil
	}
	if _, i, sure := e.matcher.Match(tags...); sure > language.No {
		return e.all[i]
	}
	return nil
}

// languageCookie stores the language that the user has chosen.
const (
	languageCookie = "language"
	languageAge    = 365 * 24 * 3600 // seconds
)

// hostLanguageCookie stores the language of the page whose widget opened the sign-in pop-up.
const hostLanguageCookie = "host-language"

// editionOf selects a request's edition by the language cookies, then by Accept-Language, and then by the site's
// default.
func (g *Web) editionOf(c *edge.Call) *edition {
	for _, cookie := range [...]string{languageCookie, hostLanguageCookie} {
		if chosen := g.editions.byTag(g.Cookie(c, cookie)); chosen != nil {
			return chosen
		}
	}
	if e := g.editions.preferred(c.Request.Header.Peek("Accept-Language")); e != nil {
		return e
	}
	return g.defaultEdition
}

// byHostTag returns the edition for the lang attribute of another site's page, such as pt-BR or pt_BR, or nil.
func (e *editions) byHostTag(tag string) *edition {
	base, _, _ := strings.Cut(strings.ReplaceAll(tag, "_", "-"), "-")
	return e.byTag(strings.ToLower(base))
}

// WidgetLanguage returns the language for a host page's tag, or else the browser's. A nil result is English.
func (g *Web) WidgetLanguage(c *edge.Call, tag string) *translation.Language {
	if e := g.editions.byHostTag(tag); e != nil {
		return e.Language
	}
	return g.editionOf(c).Language
}

// SetHostLanguage shows the next pages in a host page's language for age seconds, unless the user has chosen a
// language. An empty or unknown tag ends that.
func (g *Web) SetHostLanguage(c *edge.Call, tag string, age int) {
	if e := g.editions.byHostTag(tag); e != nil {
		g.SetCookie(c, hostLanguageCookie, e.Tag, age)
	} else if g.Cookie(c, hostLanguageCookie) != "" {
		g.SetCookie(c, hostLanguageCookie, "", -1)
	}
}

// LanguageOf returns the tag of a request's language, for the emails that the request triggers.
func (g *Web) LanguageOf(c *edge.Call) string { return g.editionOf(c).Tag }

// Language returns the language for a tag, or the site's default if the tag is unknown. A nil result is English.
func (g *Web) Language(tag string) *translation.Language {
	if e := g.editions.byTag(tag); e != nil {
		return e.Language
	}
	return g.defaultEdition.Language
}

// SetLanguage stores a language in the browser's cookie, and reports whether the language exists.
func (g *Web) SetLanguage(c *edge.Call, tag string) bool {
	chosen := g.editions.byTag(tag)
	if chosen != nil {
		g.SetCookie(c, languageCookie, chosen.Tag, languageAge)
	}
	return chosen != nil
}

// localize returns the edition in which to render a page, and translates the view's title, messages and errors.
func (g *Web) localize(c *edge.Call, name string, v *View) *edition {
	in := g.editionOf(c)
	v.Others = in.others
	in = g.editions.forPage(in, name)
	if in.Language == nil {
		return in
	}
	if !v.Quoted {
		v.Title = in.Say(v.Title)
	}
	v.Notice = in.Say(v.Notice)
	v.Refusal = in.Say(v.Refusal)
	if v.Errors != nil {
		f := *v.Errors
		f.General = in.Say(f.General)
		f.Fields = slices.Clone(f.Fields)
		for i := range f.Fields {
			f.Fields[i].Message = in.Say(f.Fields[i].Message)
		}
		v.Errors = &f
	}
	return in
}
