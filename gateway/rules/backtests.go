package rules

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"math"
	"net/http"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// backtestOf returns the full API representation of a backtest. called resolves user IDs to names.
func backtestOf(b *domain.Backtest, called func(domain.ID) string) api.Backtest {
	v := api.Backtest{
		ID:         b.ID,
		Rule:       b.Rule,
		Version:    b.Version,
		Digest:     b.Digest.String(),
		State:      b.State,
		Kinds:      kindNames(b.Kinds),
		From:       b.From,
		To:         b.To,
		CPU:        b.CPU,
		Labels:     b.Labels,
		Done:       b.Done,
		Total:      b.Total,
		Why:        b.Why,
		By:         b.By,
		ByName:     called(b.By),
		At:         b.At,
		EndedAt:    b.EndedAt,
		ConfigFrom: b.ConfigFrom,
		Space:      b.Space,
		Limits:     b.Limits,
	}
	if len(b.Config) > 0 {
		v.Config = b.Config
	}
	if b.Report != nil {
		v.Report = reportOf(b.Report)
	}
	return v
}

func reportOf(r *domain.BacktestReport) *api.BacktestReport {
	v := &api.BacktestReport{
		Judged:    r.Judged,
		Failed:    r.Failed,
		Missing:   r.Missing,
		Unseen:    r.Unseen,
		Automatic: confusionOf(r.Automatic),
		Human:     confusionOf(r.Human),
		NewCaught: r.NewCaught,
		NewFree:   r.NewFree,
		Caught:    edge.OrEmpty(r.Caught),
		Released:  edge.OrEmpty(r.Released),
		Fuel:      r.Fuel,
		MaxFuel:   r.MaxFuel,
		Micros:    r.Micros,
	}
	v.Unrecorded = r.Unrecorded
	v.WouldLabel = r.WouldLabel
	v.Failures = r.Failures
	if r.Labels.Total() > 0 {
		labels := confusionOf(r.Labels)
		v.Labels = &labels
	}
	for action, row := range r.Matrix {
		v.Matrix = append(v.Matrix, api.BacktestRow{
			Action:   domain.Action(action),
			Pending:  row[0],
			Approved: row[1],
			Rejected: row[2],
			Held:     row[3],
		})
	}
	if r.Judged > 0 {
		v.MeanFuel = r.Fuel / r.Judged
		v.MeanMicros = float64(r.Micros) / float64(r.Judged)
	}
	return v
}

func confusionOf(c domain.Confusion) api.Confusion {
	return api.Confusion{Confusion: c, Precision: c.Precision(), Recall: c.Recall(), F1: c.F1()}
}

// backtestInput is the body of POST /api/backtests. Config defaults to the rule's current config, or else to a built-in
// rule's default.
type backtestInput struct {
	Rule   string            `json:"rule"`
	Digest domain.Digest     `json:"digest"`
	Config jsontext.Value    `json:"config"`
	Kinds  []domain.ItemKind `json:"kinds"`
	From   time.Time         `json:"from"`
	To     time.Time         `json:"to"`
	CPU    float64           `json:"cpu"`
	Labels []api.Label       `json:"labels"`

	Limits *domain.RuleLimits `json:"limits"`
}

// labels validates the request's ground-truth labels, and groups the items into good and bad.
func (in *backtestInput) labels() (l domain.Labels, err error) {
	for i := range in.Labels {
		one := &in.Labels[i]
		id := one.ID
		if one.Key != "" {
			id = domain.ImportedAs(one.Key)
		}
		switch {
		case one.ID.IsZero() == (one.Key == "") || len(one.Key) > domain.MaxImportKey:
			return l, domain.InvalidField("labels", "Label %d: identify the item by its ID or by its import key (at most %d bytes).", i+1, domain.MaxImportKey)
		case one.Label == "good":
			l.Good = append(l.Good, id)
		case one.Label == "bad":
			l.Bad = append(l.Bad, id)
		default:
			return l, domain.InvalidField("labels", "Label %d: the label must be good or bad.", i+1)
		}
	}
	return l, l.Validate()
}

func (in *backtestInput) check() error {
	switch {
	case !domain.ValidPluginName(in.Rule):
		return domain.InvalidField("rule", "The plugin name is required.")
	case in.Digest.IsZero():
		return domain.InvalidField("digest", "The digest of a version is required.")
	case len(in.Config) > domain.MaxRuleConfig:
		return domain.InvalidField("config", "The config must be at most %d bytes.", domain.MaxRuleConfig)
	}
	if k := in.Config.Kind(); len(in.Config) > 0 && k != '{' && k != 'n' {
		return domain.InvalidField("config", "The config must be a JSON object.")
	} else if k == 'n' {
		in.Config = nil
	}
	return cmp.Or(checkNesting("config", in.Config), checkKinds("kinds", in.Kinds))
}

func (g *Handlers) StartBacktest(c *edge.Call) error {
	var in backtestInput
	if err := c.JSON(&in); err != nil {
		return err
	}
	b, err := g.queueBacktest(c, &in)
	if err != nil {
		return err
	}
	c.Response.Header.Set("Location", "/api/backtests/"+b.ID.String()+web.InSpace(b.Space))
	v := backtestOf(&b, g.NameLookup(c))
	return c.Reply(http.StatusCreated, &v)
}

// queueBacktest validates and queues a backtest, for both the API and the form.
func (g *Handlers) queueBacktest(c *edge.Call, in *backtestInput) (b domain.Backtest, err error) {
	if err := in.check(); err != nil {
		return b, err
	}
	cmd := domain.StartBacktest{
		By:     c.Caller.Principal(),
		Rule:   in.Rule,
		Digest: in.Digest,
		Config: bytes.Clone(in.Config),
		Kinds:  in.Kinds,
		From:   in.From,
		To:     in.To,
		CPU:    in.CPU,
	}
	cmd.Space = c.Slug()
	cmd.Limits = in.Limits
	if in.Limits != nil {
		_, most := g.Services.Plugins.Limits()
		if err := in.Limits.Within(most); err != nil {
			return b, err
		}
	}
	if cmd.Labels, err = in.labels(); err != nil {
		return b, err
	}
	if cmd.Meta, err = c.Meta(); err != nil {
		return b, err
	}
	b, err = g.Services.Backtests.StartBacktest(c.Context(), cmd)
	return b, domain.Wrap("gateway.queueBacktest", err)
}

// backtests returns the newest backtests of the request's space, or the server's own outside a space.
func (g *Handlers) backtests(c *edge.Call, limit int) ([]domain.Backtest, error) {
	all, err := g.Services.Backtests.Backtests(c.Context(), math.MaxInt32)
	all = slices.DeleteFunc(all, func(b domain.Backtest) bool { return b.Space != c.Slug() })
	return all[:min(len(all), limit)], domain.Wrap("gateway.backtests", err)
}

func (g *Handlers) ListBacktests(c *edge.Call) error {
	limit, err := c.Limit()
	if err != nil {
		return err
	}
	all, err := g.backtests(c, limit)
	if err != nil {
		return err
	}
	views := make([]api.Backtest, len(all))
	called := g.NameLookup(c)
	for i := range all {
		views[i] = backtestOf(&all[i], called)
	}
	return c.Reply(http.StatusOK, api.List[api.Backtest]{Items: views})
}

func (g *Handlers) GetBacktest(c *edge.Call) error {
	b, err := g.findBacktest(c)
	if err != nil {
		return err
	}
	v := backtestOf(&b, g.NameLookup(c))
	return c.Reply(http.StatusOK, &v)
}

func (g *Handlers) findBacktest(c *edge.Call) (domain.Backtest, error) {
	id, err := c.ID("id")
	if err != nil {
		return domain.Backtest{}, err
	}
	b, err := g.Services.Backtests.Backtest(c.Context(), id)
	if err == nil && !c.Caller.Principal().Operates(b.Space) {
		return domain.Backtest{}, domain.Errorf(domain.NotFound, "Backtest not found.")
	}
	return b, domain.Wrap("gateway.findBacktest", err)
}

func (g *Handlers) CancelBacktest(c *edge.Call) error {
	b, err := g.stopBacktest(c)
	if err != nil {
		return err
	}
	v := backtestOf(&b, g.NameLookup(c))
	return c.Reply(http.StatusOK, &v)
}

func (g *Handlers) stopBacktest(c *edge.Call) (domain.Backtest, error) {
	id, err := c.ID("id")
	if err != nil {
		return domain.Backtest{}, err
	}
	b, err := g.Services.Backtests.CancelBacktest(c.Context(), c.Caller.Principal(), id)
	return b, domain.Wrap("gateway.stopBacktest", err)
}
