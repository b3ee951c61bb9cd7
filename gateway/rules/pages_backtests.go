package rules

import (
	"bytes"
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/explanations"
	"ticketing/gateway/web"
	"ticketing/internal/importer/labels"
)

// backtestPage is the data of a backtest's page.
type backtestPage struct {
	domain.Backtest
	View    api.Backtest
	Config  string
	Labeled *api.Confusion // nil without labels, because other decisions are no ground truth for this rule
	Lists   []sampleList
}

// sampleList is a titled list of sample items.
type sampleList struct {
	Title, None string
	Count       uint64
	Samples     []domain.Sample
}

// Percent returns the backtest's progress through the stored decisions.
func (p *backtestPage) Percent() int { return percent(p.Done, p.Total) }

func percent(done, total uint64) int {
	if total == 0 {
		return 0
	}
	return int(min(100*done/total, 100))
}

func (g *Handlers) BacktestPage(c *edge.Call) error {
	b, err := g.findBacktest(c)
	if err != nil {
		return err
	}
	p := backtestPage{Backtest: b, View: backtestOf(&b, g.NameLookup(c)), Config: "{}"}
	if len(b.Config) > 0 {
		p.Config = indentConfig(b.Config)
	}
	if r := p.View.Report; r != nil {
		if b.Labels > 0 {
			p.Labeled = new(confusionOf(b.Report.Labels))
		}
		p.Lists = []sampleList{
			{"Newly caught", "This version would not catch any additional content.", r.NewCaught, r.Caught},
			{"Newly released", "This version would not release any content that only this rule catches today.", r.NewFree, r.Released},
		}
		if len(r.Failures) > 0 {
			p.Lists = append(p.Lists, sampleList{"Failed", "", r.Failed, r.Failures})
		}
	}
	return g.Render(c, http.StatusOK, "backtest.html", web.View{
		Title: "Backtest of " + b.Rule + " " + b.Version,
		Tab:   "plugins",
		Wide:  true,
		Data:  &p,
	})
}

// BacktestForm starts a backtest with the form's version, config and labels. On failure, it shows the form again.
func (g *Handlers) BacktestForm(c *edge.Call) error {
	name, f, err := c.NamedForm()
	if err != nil {
		return err
	}
	b, err := g.backtestFrom(c, name, f)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showPlugin(c, status, nil, fs)
		})
	}
	return c.SeeOther("/plugins/backtests/" + b.ID.String() + web.InSpace(b.Space))
}

func (g *Handlers) backtestFrom(c *edge.Call, name string, f *edge.Form) (b domain.Backtest, err error) {
	in := backtestInput{Rule: name}
	if in.Digest, in.Config, err = formVersionConfig(f, "active"); err != nil {
		return b, err
	}
	if in.Labels, err = formLabels(f); err != nil {
		return b, err
	}
	return g.queueBacktest(c, &in)
}

// MaxLabelsFile is the maximum size of a labels file, in bytes. The form may be twice as large, so that an oversized
// file gets an error beside its field.
const MaxLabelsFile = edge.LabelsLimit

// formLabels parses the uploaded labels file. It returns nil if no file was chosen.
func formLabels(f *edge.Form) ([]api.Label, error) {
	if f.FileName == "" {
		return nil, nil
	}
	if len(f.File) > MaxLabelsFile {
		return nil, domain.InvalidField("labels", "The labels file must be at most %d MiB. It needs only two columns: "+
			"the item's ID or key, and its label.", MaxLabelsFile>>20)
	}
	var set labels.Set
	_, err := uploadedText(f) // checks the decompressed size
	if err == nil {
		err = set.Read("", bytes.NewReader(f.File), labels.Columns{})
	}
	if err != nil {
		return nil, domain.InvalidField("labels", "The labels file could not be read: %v.", err)
	}
	if len(set.Labels) == 0 {
		return nil, domain.InvalidField("labels", "This file contains no labels.")
	}
	all := make([]api.Label, len(set.Labels))
	for i, l := range set.Labels {
		all[i] = api.Label{ID: l.ID, Key: l.Key, Label: l.Word()}
	}
	return all, nil
}

func (g *Handlers) CancelBacktestForm(c *edge.Call, _ *edge.Form) error {
	b, err := g.stopBacktest(c)
	if err != nil {
		return err
	}
	return c.SeeOther("/plugins/backtests/" + b.ID.String() + web.InSpace(b.Space))
}

// recentBacktests is the number of backtests on the plugins page.
const recentBacktests = 10

// replayView is the data of the replay page. Differs ignores outcomes that cannot be compared.
type replayView struct {
	domain.Replay
	Differs     bool
	Explanation *explanations.Panel
}

// ReplayPage compares a decision's stored outcomes with those of a replay.
func (g *Handlers) ReplayPage(c *edge.Call) error {
	r, err := g.replay(c)
	if err != nil {
		return err
	}
	differs := slices.ContainsFunc(r.Rules, func(o domain.RuleReplay) bool { return !o.Same && !o.Outside })
	return g.Render(c, http.StatusOK, "replay.html", web.View{
		Title: "Decision replay",
		Tab:   "plugins",
		Wide:  true,
		Data:  &replayView{r, differs, explanations.EnglishPanelOf(c, &r.Decision)},
	})
}
