package web

import (
	"bytes"
	"errors"
	"net/http"
	"slices"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Every form that changes a rule or a list has the field "backtest", from the templates in impact.html. Its handler
// calls [Web.BacktestBeforeSaving], and passes the error to [Web.RedisplayForm]. A form without the field is saved at
// once: that is a rollback.

const (
	backtestField = "backtest"
	backtestOnly  = "only" // the value of the button that saves nothing
)

// A Backtest is what a change would do to recent content, for the template "impact".
type Backtest struct {
	*domain.Impact        // nil if there is a problem
	Problem        string // why there is no result
}

// Harmful is [domain.Impact.Harmful], and false without a result.
func (b *Backtest) Harmful() bool { return b.Impact != nil && b.Impact.Harmful() }

// StoppedShare returns the share of the published items that the change newly stops.
func (b *Backtest) StoppedShare() string { return Share(float64(b.Stopped) / float64(b.Published)) }

// An ImpactList is one group of a backtest's items.
type ImpactList struct {
	Kind string // selects the heading
	*domain.ImpactGroup
}

// More returns the number of items without a sample.
func (l ImpactList) More() int { return l.Count - len(l.Samples) }

// Excerpt marks a sample's text with an ellipsis if it is as long as a sample can be.
func (ImpactList) Excerpt(text string) string {
	const sampleBytes = 300
	if len(text) > sampleBytes-utf8.UTFMax {
		return text + "…"
	}
	return text
}

// Lists returns the groups that have items, the most serious first.
func (b *Backtest) Lists() []ImpactList {
	all := []ImpactList{
		{"rejected", &b.Rejected},
		{"held", &b.Held},
		{"released", &b.Released},
		{"queued", &b.Queued},
		{"messaged", &b.Messaged},
		{"labeled", &b.Labeled},
		{"failed", &b.Failed},
	}
	return slices.DeleteFunc(all, func(l ImpactList) bool { return l.Count == 0 })
}

// Backtest runs a change in a space on recent content. A failure becomes the result's problem.
func (g *Web) Backtest(c *edge.Call, space string, change domain.DryRun) *Backtest {
	return backtestOf(g.Services.Deployments.Backtest(c.Context(), principalIn(c, space), space, withItems(change)))
}

// withItems makes a dry run cover as many items as it can, and quote them.
func withItems(change domain.DryRun) *domain.DryRun {
	change.Items = domain.PreviewDecisions
	change.Excerpts = true
	return &change
}

// principalIn returns the caller with their roles in the request's space, or with their own roles for another one.
func principalIn(c *edge.Call, space string) domain.Principal {
	if space != c.Slug() {
		return c.Self().Principal()
	}
	return c.Caller.Principal()
}

func backtestOf(result domain.DryRunResult, err error) *Backtest {
	if err != nil {
		return FailedBacktest(err)
	}
	if len(result.Problems) > 0 {
		return &Backtest{Problem: result.Problems[0].Message}
	}
	return &Backtest{Impact: result.Impact}
}

// FailedBacktest returns the result of a backtest that an error has prevented.
func FailedBacktest(err error) *Backtest {
	e, ok := AsError(err)
	switch {
	case !ok || e.Kind == domain.Internal:
	case len(e.Fields) > 0:
		return &Backtest{Problem: e.Fields[0].Message}
	case e.Msg != "":
		return &Backtest{Problem: e.Msg}
	}
	return &Backtest{Problem: "The backtest failed."}
}

// OnlyBacktests reports whether the request's form was sent with its Backtest button, and must not be saved.
func OnlyBacktests(c *edge.Call) bool {
	return c.Sent != nil && c.Answer() != edge.Confirmed && slices.Contains(c.Sent.Values[backtestField], backtestOnly)
}

// DraftOf returns the change that gives a rule the state in a command. current is nil for a new rule. A new canary counts
// as the active version, because that is its effect on its authors, and what it becomes unless it is stopped.
func DraftOf(current *domain.Rule, cmd *domain.SetRule) domain.DryRun {
	d := domain.DraftRule{
		Name:      cmd.Name,
		Active:    cmd.Active,
		Config:    cmd.Config,
		OnFailure: cmd.OnFailure,
		Scope:     cmd.Scope,
		Limits:    cmd.Limits,
		Signed:    cmd.Signed,

		BeforeSending: cmd.BeforeSending,
	}
	if StartsCanary(current, cmd) {
		d.Active = cmd.Canary.Digest
		d.Config = cmd.Canary.Config
	}
	return domain.DryRun{Rules: []domain.DraftRule{d}}
}

// StartsCanary reports whether a command has a canary that the rule, which may be nil, does not have yet.
func StartsCanary(current *domain.Rule, cmd *domain.SetRule) bool {
	if cmd.Canary == nil || current == nil || current.Canary == nil {
		return cmd.Canary != nil
	}
	return current.Canary.Digest != cmd.Canary.Digest || !bytes.Equal(current.Canary.Config, cmd.Canary.Config)
}

// SkipBacktest makes [Web.BacktestBeforeSaving] do nothing in this request.
func SkipBacktest(c *edge.Call) { c.SetUserValue(backtestField, (*Backtest)(nil)) }

// A RuleAction is a step in the life of a rule.
type RuleAction string

// The actions, as the template impact_question.html knows them.
const (
	Activate    RuleAction = "activate"
	StartCanary RuleAction = "canary"
	TurnOff     RuleAction = "off"
)

// A RuleChange is what a form changes in the rules or lists of one space.
type RuleChange struct {
	Space  string
	Name   string     // of what changes, for the page that asks about it
	Action RuleAction // empty for a change of settings or entries
	Lists  []string   // the named lists that the change starts to use
	Draft  func() (domain.DryRun, error)
}

// BacktestBeforeSaving backtests the changes that the request's form makes, once per request. It returns an error that
// shows a result if the form asks for that, or if a change is harmful. Otherwise the caller saves the changes, and the
// next flash message has the result. A backtest that fails never prevents saving.
func (g *Web) BacktestBeforeSaving(c *edge.Call, changes ...RuleChange) error {
	wanted := c.Sent != nil && c.Sent.Values.Has(backtestField)
	if !wanted || len(changes) == 0 || c.Resumed() || c.Answer() == edge.Confirmed || c.UserValue(backtestField) != nil {
		return nil
	}

	if OnlyBacktests(c) {
		draft, err := changes[0].Draft()
		if err != nil {
			return err
		}
		return &backtestQuestion{Backtest: g.Backtest(c, changes[0].Space, draft), Change: changes[0], Requested: true}
	}

	var result *Backtest
	for _, change := range changes {
		result = g.quickBacktest(c, change)
		if result.Harmful() {
			return &backtestQuestion{Backtest: result, Change: change}
		}
	}
	c.SetUserValue(backtestField, result)
	if len(changes) > 1 {
		SkipBacktest(c) // no single result describes the changes together
	}
	return nil
}

func (g *Web) quickBacktest(c *edge.Call, change RuleChange) *Backtest {
	draft, err := change.Draft()
	if err != nil { // if the change is at fault, saving it fails too
		return FailedBacktest(err)
	}

	by := principalIn(c, change.Space)
	return backtestOf(g.Services.Deployments.BacktestBeforeSaving(c.Context(), by, change.Space, withItems(draft)))
}

// A backtestQuestion interrupts the saving of a form. It is also the data of the page that asks whether to go on.
type backtestQuestion struct {
	*Backtest
	Change    RuleChange
	Requested bool // the user chose Backtest, and not the button that saves
	Kept      edge.PreservedForm
	List      *ListBacktest // nil unless the form saves a list
}

func (*backtestQuestion) Error() string { return "the change awaits confirmation" }

// askAboutBacktest renders the question in an error, and reports whether there is one.
func (g *Web) askAboutBacktest(c *edge.Call, cause error) (asked bool, _ error) {
	q, ok := errors.AsType[*backtestQuestion](cause)
	if !ok {
		return false, nil
	}

	q.Kept = g.PreserveForQuestion(c)
	q.List = g.listBacktest(c, q.Change.Space)
	status := http.StatusConflict
	title := "Apply this change?"
	if q.Requested {
		status = http.StatusOK
		title = "Backtest"
	}
	return true, g.Render(c, status, "impact_question.html", View{Title: title, Tab: "plugins", Data: q})
}

// AnswerForm continues with the form about which a backtest's page has asked.
func (g *Web) AnswerForm(c *edge.Call, f *edge.Form) error {
	switch f.Get("do") {
	case "apply":
		return g.ReplayAnswered(c, f.Preserved(), edge.Confirmed)
	case "drop":
		return g.dropSelectedEntries(c, f)
	}
	return g.ReplayAnswered(c, f.Preserved(), edge.Declined)
}
