package rules

import (
	"encoding/json/jsontext"
	"net/http"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/builder"
	"ticketing/gateway/edge"
	"ticketing/gateway/models"
	"ticketing/gateway/web"
)

// pluginCard holds a plugin's versions and its rule, if it has one.
type pluginCard struct {
	Name     string
	Versions []domain.PluginVersion // newest first
	Rule     *domain.Rule
	Config   string // the rule's config, indented
	space    string // of the rule

	serverActive domain.Digest // the version of the server-wide rule, if the space inherits it
}

// rulesPage lists the rules of the server or of a space.
type rulesPage struct {
	Cards     []ruleCard
	Built     []builderCard
	Search    *web.RuleSearch
	Name      string // in the upload form
	Refused   bool   // the page's faults are those of an upload
	Backtests []domain.Backtest
	Basics    *builder.Basics

	Opinion        *models.Opinion
	OpinionRefused bool // the page's faults are those of its card
}

// PluginsPage lists the rules that apply on the server, or in the request's space.
func (g *Handlers) PluginsPage(c *edge.Call) error {
	return g.showPlugins(c, http.StatusOK, &rulesPage{}, nil)
}

func (g *Handlers) showPlugins(c *edge.Call, status int, p *rulesPage, f *web.FormErrors) error {
	const op = "gateway.showPlugins"
	cards, err := g.ruleCards(c)
	if err != nil {
		return domain.Wrap(op, err)
	}
	p.Backtests, err = g.backtests(c, recentBacktests)
	if err != nil {
		return domain.Wrap(op, err)
	}

	if p.Basics, err = g.builder.Basics(c); err != nil {
		return err
	}
	if p.Opinion == nil {
		if p.Opinion, err = g.models.Opinion(c); err != nil {
			return err
		}
	}

	cards = slices.DeleteFunc(cards, func(card ruleCard) bool { // the policies are among the everyday choices
		return card.Learned() && (card.Rule == nil || card.Rule.SuspendedUntil.IsZero())
	})
	if c.Space == nil {
		p.Cards, p.Built = splitBuilderCards(c, cards)
	} else if err := g.addSpaceRules(c, p, cards); err != nil {
		return err
	}
	p.Built = slices.DeleteFunc(p.Built, func(card builderCard) bool {
		if card.Inherited {
			return card.SetsHoldMode() || p.Basics.Shows(domain.FirstSpace, card.RuleView)
		}
		return p.Basics.Shows(c.Slug(), card.RuleView) || (card.SetsHoldMode() && !g.HasForum(c.Context()))
	})

	p.Search = web.RuleSearchOf(c, (&pluginCard{space: c.Slug()}).ListURL())
	p.Built = slices.DeleteFunc(p.Built, func(card builderCard) bool { return !p.Search.Add(card.SearchTexts()...) })
	p.Cards = slices.DeleteFunc(p.Cards, func(card ruleCard) bool {
		return !p.Search.Add(card.Name, card.Title(), card.Description())
	})
	return g.Render(c, status, "plugins.html",
		web.View{Title: "Rules", Assets: []string{"rules.css", "models.css"}, Errors: f, Data: p})
}

// pluginCards lists the plugins by name, with their rules in the request's space.
func (g *Handlers) pluginCards(c *edge.Call) ([]pluginCard, domain.RuleSet, error) {
	const op = "gateway.pluginCards"
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return nil, set, domain.Wrap(op, err)
	}
	all, err := c.Rules().Plugins(c.Context())
	if err != nil {
		return nil, set, domain.Wrap(op, err)
	}

	var server domain.RuleSet
	if c.Space != nil {
		server, err = g.Services.Plugins.RuleSet(c.Context())
		if err != nil {
			return nil, set, domain.Wrap(op, err)
		}
	}

	var cards []pluginCard
	for _, v := range all {
		if n := len(cards); n == 0 || cards[n-1].Name != v.Name {
			card := pluginCard{Name: v.Name, Config: "{}", space: c.Slug()}
			if card.Rule = web.FindRule(&set, v.Name); card.Rule != nil && len(card.Rule.Config) > 0 {
				card.Config = indentConfig(card.Rule.Config)
			}
			if r := web.FindRule(&server, v.Name); r != nil && !slices.Contains(c.Space.Without, v.Name) {
				card.serverActive = r.Active
			}
			cards = append(cards, card)
		}
		card := &cards[len(cards)-1]
		card.Versions = slices.Insert(card.Versions, 0, v)
	}
	return cards, set, nil
}

// Active reports whether d is the active version.
func (p *pluginCard) Active(d domain.Digest) bool { return p.Rule != nil && p.Rule.Active == d }

// Applies reports whether the rule runs on a content kind, for the form's checkboxes.
func (p *pluginCard) Applies(kind string) bool {
	if p.Rule == nil || len(p.Rule.Scope) == 0 {
		return true
	}
	return slices.ContainsFunc(p.Rule.Scope, func(k domain.ItemKind) bool { return k.String() == kind })
}

// indentConfig formats a config for display. It returns invalid JSON unchanged.
func indentConfig(conf []byte) string {
	v := jsontext.Value(slices.Clone(conf))
	if err := v.Indent(jsontext.WithIndent("  ")); err != nil {
		return string(conf)
	}
	return string(v)
}

func (g *Handlers) UploadForm(c *edge.Call, f *edge.Form) error {
	name := f.Get("name")
	v, existed, err := g.uploadFormModule(c, name, f.File)
	if err != nil {
		return g.RedisplayForm(c, inField("file", err), func(status int, fs *web.FormErrors) error {
			return g.showPlugins(c, status, &rulesPage{Name: name, Refused: true}, fs)
		})
	}
	return RedirectToVersion(c, &v, existed)
}

// RedirectToVersion continues with the rollout of a version after its upload.
func RedirectToVersion(c *edge.Call, v *domain.PluginVersion, existed bool) error {
	page := (&pluginCard{Name: v.Name}).RolloutURL(v.Digest)
	if v.State == domain.VersionRejected { // the page says why
		return c.SeeOther(page)
	}
	if existed {
		return web.RedirectWithFlash(c, page, "uploaded-as")
	}
	return web.RedirectWithFlash(c, page, "uploaded")
}

// inField attributes an Invalid or TooLarge error to the named field, unless it already has one.
func inField(name string, err error) error {
	var f domain.Fields
	if e, ok := web.AsError(err); ok && (e.Kind == domain.Invalid || e.Kind == domain.TooLarge) && len(e.Fields) == 0 {
		f.Add(name, "%s", e.Msg)
		return f.Err()
	}
	return err
}

// uploadFormModule validates and registers a module from the upload form.
func (g *Handlers) uploadFormModule(c *edge.Call, name string,
	module []byte) (v domain.PluginVersion, existed bool, _ error) {
	if err := domain.CheckPluginName(name); err != nil {
		return v, false, err
	}
	if len(module) == 0 {
		return v, false, domain.InvalidField("file", "Choose a Wasm module.")
	}
	return g.upload(c, name, module)
}
