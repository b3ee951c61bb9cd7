package rules

import (
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// agreement is the data of the page that compares candidates with the active version.
type agreement struct {
	pluginTop
	Shadow  *api.RuleStats // nil if no shadow has run
	Same    string         // the formatted agreement rate
	Rows    []agreementRow
	Exact   []exactRow
	Actual  string // filters the samples by the actual verdict; empty for all
	Wanted  string
	Samples []sampleView
	Hidden  int               // samples that are omitted until the user asks for all
	Canary  *canaryComparison // nil without a canary
}

// verdicts are the three possible results for an item.
var verdicts = [...]string{"approve", "hold", "reject"}

// verdictOf returns the index in verdicts of an action's result.
func verdictOf(a domain.Action) int {
	switch a {
	case domain.ActionHold:
		return 1
	case domain.ActionReject:
		return 2
	}
	return 0
}

// agreementRow counts the shadow's verdicts for one verdict of the active version.
type agreementRow struct {
	Actual string
	Cells  [len(verdicts)]agreementCell
}

type agreementCell struct {
	Wanted     string
	Count      uint64
	Same, Here bool
}

// exactRow is like agreementRow, but counts by action instead of by verdict.
type exactRow struct {
	Actual domain.Action
	Counts [5]uint64
}

// sampleView is an item on which a shadow and the rule disagree.
type sampleView struct {
	domain.StatsSample
	Link string // to the item, if it can be found
}

func (g *Handlers) AgreementPage(c *edge.Call) error {
	top, err := g.pluginTop(c, "agreement")
	if err != nil {
		return err
	}
	out := agreement{pluginTop: top}
	if out.Actual, err = c.Query("actual"); err != nil {
		return err
	}
	if out.Wanted, err = c.Query("wanted"); err != nil {
		return err
	}
	if top.Rule != nil {
		all, err := c.Rules().Stats(c.Context(), top.Name)
		if err != nil {
			return domain.Wrap("gateway.agreementPage", err)
		}
		out.compare(all)
	}
	if all, err := c.Query("all"); err != nil {
		return err
	} else if all == "" && len(out.Samples) > shownSamples {
		out.Samples, out.Hidden = out.Samples[:shownSamples], len(out.Samples)-shownSamples
	}
	return g.Render(c, http.StatusOK, "plugin_agreement.html", web.View{
		Title: "Agreement: " + top.Name,
		Tab:   "plugins",
		Wide:  true,
		Data:  &out,
	})
}

// shownSamples is the number of disagreements that the page shows initially.
const shownSamples = 15

// compare fills in the comparisons for the canary and for the current shadow or, if there is none, the last shadow.
func (a *agreement) compare(all []domain.VersionStats) {
	i := slices.IndexFunc(all, func(s domain.VersionStats) bool {
		return s.Role == string(domain.VersionShadow) && (a.Rule.Shadow == nil || a.Rule.Shadow.Digest == s.Digest)
	})
	if i >= 0 {
		s := &all[i]
		v := statsOf(s, a.Versions)
		a.Shadow = &v
		a.matrix(s)
		a.samples(s)
	}
	if c := a.Rule.Canary; c != nil {
		a.Canary = newCanaryComparison(all, a.Rule)
	}
}

func (a *agreement) matrix(s *domain.VersionStats) {
	for k, name := range verdicts {
		row := agreementRow{Actual: name}
		for l, wanted := range verdicts {
			row.Cells[l] = agreementCell{Wanted: wanted, Same: k == l, Here: a.Actual == name && a.Wanted == wanted}
		}
		a.Rows = append(a.Rows, row)
	}
	var same, total uint64
	for i := range s.Matrix {
		a.Exact = append(a.Exact, exactRow{domain.Action(i), s.Matrix[i]})
		for j, n := range s.Matrix[i] {
			k := verdictOf(domain.Action(i))
			l := verdictOf(domain.Action(j))
			a.Rows[k].Cells[l].Count += n
			total += n
			if k == l {
				same += n
			}
		}
	}
	if total > 0 {
		a.Same = web.Share(float64(same) / float64(total))
	}
}

// samples lists the latest disagreements, newest first. If the URL selects a cell of the matrix, it lists only that
// cell's.
func (a *agreement) samples(s *domain.VersionStats) {
	for _, d := range slices.Backward(s.Samples) {
		if (a.Actual != "" && verdicts[verdictOf(d.Actual)] != a.Actual) || (a.Wanted != "" && verdicts[verdictOf(d.Shadow)] != a.Wanted) {
			continue
		}
		v := sampleView{StatsSample: d}
		switch {
		case d.Kind == domain.KindPost:
			v.Link = "/posts/" + d.Subject.String()
		case !d.Post.IsZero():
			v.Link = web.LinkToComment(d.Post, d.Subject)
		}
		a.Samples = append(a.Samples, v)
	}
}

// canaryComparison compares a canary with the active version. They evaluate different authors and have no item in
// common, so it compares rates.
type canaryComparison struct {
	Canary, Active api.RuleStats
	Rows           []canaryRow
}

type canaryRow struct{ Name, Canary, Active string }

func newCanaryComparison(all []domain.VersionStats, r *domain.Rule) *canaryComparison {
	var views []api.RuleStats
	for i := range all {
		views = append(views, statsOf(&all[i], nil))
	}
	d := &canaryComparison{Canary: *statsIn(views, r.Canary.Digest, domain.VersionCanary), Active: *statsIn(views, r.Active, domain.VersionActive)}
	row := func(name string, value func(s *api.RuleStats) string) {
		d.Rows = append(d.Rows, canaryRow{name, value(&d.Canary), value(&d.Active)})
	}
	row("Evaluated", func(s *api.RuleStats) string { return web.Number(s.Judged) })
	of := func(n func(*api.RuleStats) uint64) func(*api.RuleStats) string {
		return func(s *api.RuleStats) string { return formatShare(n(s), s.Judged) }
	}
	row("Held", of(func(s *api.RuleStats) uint64 { return s.Actions["hold"] }))
	row("Rejected", of(func(s *api.RuleStats) uint64 { return s.Actions["reject"] }))
	row("Failed", of(func(s *api.RuleStats) uint64 { return s.Failed }))
	row("Work per item", func(s *api.RuleStats) string {
		return averageOf(s.Judged, web.Number(web.Each(s.Fuel, s.Judged)))
	})
	row("Microseconds per item", func(s *api.RuleStats) string {
		return averageOf(s.Judged, web.Decimal(web.PerCall(s.Micros, s.Judged)))
	})
	return d
}

// formatShare formats n/all as a percentage, or returns a dash if all is 0.
func formatShare(n, all uint64) string { return averageOf(all, web.Share(float64(n)/float64(all))) }

// averageOf returns the text of an average over n items, or a dash if there are none.
func averageOf(n uint64, text string) string {
	if n == 0 {
		return web.Undefined
	}
	return text
}
