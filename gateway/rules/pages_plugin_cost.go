package rules

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// ruleCost is the data of a rule's cost page.
type ruleCost struct {
	pluginTop
	Usage  []domain.RuleUsage // of the rule, by version, role and node
	Charts []costChart
	Bounds []ruleBound
	Of     string // the version that Bounds refers to
}

// costChart is a bar chart, scaled so that its longest bar fills the width.
type costChart struct {
	ID, Title, Says string
	Bars            []costBar
}

// costBar is a bar with its label. Its Y coordinates are in pixels, and its length in percent.
type costBar struct {
	Label, Value string
	Mine         bool // the active version, or the page's own rule
	Length       string
	TextY, BarY  int
	amount       float64
}

const (
	barPitch = 44 // pixels from bar to bar
	maxBars  = 12
)

// Height returns the chart's height in pixels.
func (c *costChart) Height() int { return barPitch * len(c.Bars) }

func (g *Handlers) CostPage(c *edge.Call) error {
	top, err := g.pluginTop(c, "cost")
	if err != nil {
		return err
	}
	all, err := g.Services.Plugins.Usage(c.Context())
	if err != nil {
		return domain.Wrap("gateway.costPage", err)
	}
	out := ruleCost{pluginTop: top, Charts: costCharts(all, top.Name)}
	for _, u := range all {
		if u.Rule == top.Name {
			out.Usage = append(out.Usage, u)
		}
	}
	out.Of, out.Bounds = g.boundsOf(&top.pluginCard)
	return g.Render(c, http.StatusOK, "plugin_cost.html", web.View{
		Title: "Cost: " + top.Name,
		Tab:   "plugins",
		Wide:  true,
		Data:  &out,
	})
}

// costSum is the usage of a version in one role, summed over all nodes.
type costSum struct {
	rule, version, role string
	calls, fuel, micros uint64
	share               float64
}

// costSums sums usage over all nodes. own has a sum for each version and role of the named rule, and rules has one for
// each rule.
func costSums(all []domain.RuleUsage, name string) (own, rules []costSum) {
	add := func(to []costSum, u *domain.RuleUsage, key costSum) []costSum {
		i := slices.IndexFunc(to, func(s costSum) bool { return s.rule == key.rule && s.version == key.version && s.role == key.role })
		if i < 0 {
			i = len(to)
			to = append(to, key)
		}
		s := &to[i]
		s.calls += u.Calls
		s.fuel += u.Fuel
		s.micros += u.Micros
		s.share += u.Share
		return to
	}
	for i := range all {
		u := &all[i]
		rules = add(rules, u, costSum{rule: u.Rule})
		if u.Rule == name && u.Calls > 0 {
			own = add(own, u, costSum{rule: u.Rule, version: u.Version, role: u.Role})
		}
	}
	return own, rules
}

var roleLabels = map[string]string{"shadow": "being tested", "canary": "gradual rollout"}

// costCharts builds the charts of each version's cost per item, and of every rule's share of a CPU core.
func costCharts(all []domain.RuleUsage, name string) []costChart {
	own, rules := costSums(all, name)
	if len(own) == 0 {
		return nil
	}
	fuel := costChart{ID: "fuel", Title: "Work per item"}
	micros := costChart{
		ID:    "micros",
		Title: "Microseconds per item",
	}
	cores := costChart{ID: "cores", Title: "CPU usage by rule (share of one core)"}
	for _, s := range own {
		label := s.version + ", " + cmp.Or(roleLabels[s.role], s.role)
		fuel.bar(costBar{
			Label:  label,
			Mine:   s.role == string(domain.VersionActive),
			amount: web.PerCall(s.fuel, s.calls),
			Value:  averageOf(s.calls, web.Number(web.Each(s.fuel, s.calls))+" units"),
		})
		micros.bar(costBar{
			Label:  label,
			Mine:   s.role == string(domain.VersionActive),
			amount: web.PerCall(s.micros, s.calls),
			Value:  averageOf(s.calls, web.Decimal(web.PerCall(s.micros, s.calls))+" µs"),
		})
	}
	slices.SortStableFunc(rules, func(a, b costSum) int { return cmp.Compare(b.share, a.share) })
	for _, s := range rules {
		cores.bar(costBar{
			Label:  web.RuleTitle(s.rule),
			Mine:   s.rule == name,
			amount: s.share,
			Value:  web.PrecisePercent(s.share),
		})
	}
	charts := []costChart{fuel, micros, cores}
	for i := range charts {
		charts[i].draw()
	}
	return charts
}

func (c *costChart) bar(b costBar) { c.Bars = append(c.Bars, b) }

// draw lays out the bars, so that the longest fills the width. If there are too many, it drops the last ones that are
// not marked Mine.
func (c *costChart) draw() {
	for len(c.Bars) > maxBars {
		last := len(c.Bars) - 1
		for last > 0 && c.Bars[last].Mine {
			last--
		}
		c.Bars = slices.Delete(c.Bars, last, last+1)
	}
	most := 0.0
	for i := range c.Bars {
		most = max(most, c.Bars[i].amount)
	}
	for i := range c.Bars {
		b := &c.Bars[i]
		length := 0.5 // the minimum that is still visible
		if most > 0 {
			length = max(length, 100*b.amount/most)
		}
		b.Length = strconv.FormatFloat(length, 'f', 1, 64) + "%"
		b.TextY = i*barPitch + 15
		b.BarY = i*barPitch + 21
		if i > 0 {
			c.Says += ", "
		}
		c.Says += b.Label + ": " + b.Value
	}
}
