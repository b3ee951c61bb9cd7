package rules

import (
	"net/http"
	"slices"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// recentLength is how many decisions the page of the plugins shows.
const recentLength = 50

// pluginCard is a plugin: its versions, and the rule by which it judges, if there is one.
type pluginCard struct {
	Name     string
	Versions []domain.PluginVersion // newest first
	Rule     *domain.Rule
	Config   string // the rule's, as people read it
	space    string // of the rule
}

// pluginsView is what the page of the plugins shows.
type pluginsView struct {
	Cards     []ruleCard
	Built     []builderCard
	Recent    []decisionRow
	Unread    bool   // the recent decisions could not be read
	Chart     string // counts of the recent decisions, for the script
	Name      string // what the form for uploads holds
	Proven    bool   // the password was given lately enough to change the rules
	Here      string
	Backtests []domain.Backtest
}

func (g *Handlers) PluginsPage(c *edge.Call) error { return g.showPlugins(c, http.StatusOK, "", nil) }

func (g *Handlers) showPlugins(c *edge.Call, status int, name string, f *web.Faults) error {
	cards, err := g.ruleCards(c)
	if err != nil {
		return err
	}
	recent, err := g.Services.Moderation.DecisionLog(c.Context(), domain.DecisionFilter{}, domain.Page{Limit: recentLength})
	unread := domain.KindOf(err) == domain.Unavailable // a shard's leader may run a release without the log
	if err != nil && !unread {
		return domain.Wrap("gateway.showPlugins", err)
	}
	chart, err := chartOf(recent.Decisions)
	if err != nil {
		return err
	}
	tests, err := g.backtests(c, recentBacktests)
	if err != nil {
		return domain.Wrap("gateway.showPlugins", err)
	}
	cards, built := splitBuilderCards(c, cards)
	out := pluginsView{cards, built, g.decisionRows(c, recent.Decisions), unread, chart, name, c.Proven(),
		"/plugins", tests}
	return g.Render(c, status, "plugins.html", web.View{Title: "Rules", Assets: []string{"rules.css"}, Faults: f,
		Charts: chart != "", Data: &out})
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
	var cards []pluginCard
	for _, v := range all {
		if n := len(cards); n == 0 || cards[n-1].Name != v.Name {
			card := pluginCard{Name: v.Name, Config: "{}", space: c.Slug()}
			if card.Rule = web.FindRule(&set, v.Name); card.Rule != nil && len(card.Rule.Config) > 0 {
				card.Config = readable(card.Rule.Config)
			}
			cards = append(cards, card)
		}
		card := &cards[len(cards)-1]
		card.Versions = slices.Insert(card.Versions, 0, v)
	}
	return cards, set, nil
}

// Active reports whether a version judges.
func (p *pluginCard) Active(d domain.Digest) bool { return p.Rule != nil && p.Rule.Active == d }

// Applies reports whether the rule judges items of a kind, for the boxes of its form.
func (p *pluginCard) Applies(kind string) bool {
	if p.Rule == nil || len(p.Rule.Scope) == 0 {
		return true
	}
	return slices.ContainsFunc(p.Rule.Scope, func(k domain.ItemKind) bool { return k.String() == kind })
}

// readable indents a config.
func readable(conf []byte) string {
	v := jsontext.Value(slices.Clone(conf))
	if err := v.Indent(jsontext.WithIndent("  ")); err != nil {
		return string(conf)
	}
	return string(v)
}

// chartSteps are how much time a step of a chart may stand for, in seconds; maxSteps is how many fit.
var chartSteps = [...]int64{1, 10, 60, 300, 900, 3600, 6 * 3600, 24 * 3600, 7 * 24 * 3600}

const maxSteps = 60

// chartOf counts decisions by steps of time: the steps' beginnings in seconds, how many were approved, held and rejected, and how often a
// rule failed. Empty if all of them are within one second: a point is no chart. The last step's counts stand twice, at its beginning and its end.
func chartOf(recent []domain.Decision) (string, error) {
	if len(recent) == 0 {
		return "", nil
	}
	first, last := recent[0].At.Unix(), recent[0].At.Unix()
	for i := range recent {
		first, last = min(first, recent[i].At.Unix()), max(last, recent[i].At.Unix())
	}
	step := chartSteps[0]
	for _, step = range chartSteps {
		if last/step-first/step < maxSteps {
			break
		}
	}
	from := max(first/step, last/step-maxSteps+1) // what is older than the longest chart is left out
	steps := int(last/step-from) + 1
	if steps < 2 {
		return "", nil
	}
	var data [5][]int64
	for k := range data {
		data[k] = make([]int64, steps+1)
	}
	for i := range recent {
		if at := int(recent[i].At.Unix()/step - from); at >= 0 {
			switch recent[i].Status {
			case domain.Approved:
				data[1][at]++
			case domain.Held:
				data[2][at]++
			case domain.Rejected:
				data[3][at]++
			}
			for _, o := range recent[i].Rules {
				if o.Failure != "" {
					data[4][at]++
				}
			}
		}
	}
	for i := range data[0] {
		data[0][i] = (from + int64(i)) * step
	}
	for k := 1; k < len(data); k++ {
		data[k][steps] = data[k][steps-1]
	}
	b, err := json.Marshal(data)
	return string(b), domain.Wrap("gateway.chartOf", err)
}

func (g *Handlers) UploadForm(c *edge.Call) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	name := f.Get("name")
	existed, err := g.takeModule(c, name, f.File)
	if err != nil {
		return g.ShowAgain(c, inField("file", err), func(status int, fs *web.Faults) error { return g.showPlugins(c, status, name, fs) })
	}
	if existed {
		return web.SeeNotice(c, "/plugins/"+name, "uploaded-as")
	}
	return web.SeeNotice(c, "/plugins/"+name, "uploaded")
}

// inField says beside which field a fault stands that names none.
func inField(name string, err error) error {
	var f domain.Fields
	if e, ok := web.AsError(err); ok && (e.Kind == domain.Invalid || e.Kind == domain.TooLarge) && len(e.Fields) == 0 {
		f.Add(name, "%s", e.Msg)
		return f.Err()
	}
	return err
}

// takeModule registers a module that a form has sent.
func (g *Handlers) takeModule(c *edge.Call, name string, module []byte) (existed bool, err error) {
	if err := domain.CheckPluginName(name); err != nil {
		return false, err
	}
	if len(module) == 0 {
		return false, domain.InvalidField("file", "Choose a Wasm module.")
	}
	_, existed, err = g.upload(c, name, module)
	return existed, err
}
