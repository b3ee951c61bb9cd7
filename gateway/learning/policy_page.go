package learning

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const matchesShown = 50

// stateView is the state of a model with the name of its policy.
type stateView struct {
	domain.Learning
	Name string
}

// Proposed reports whether an operator can activate the latest training.
func (v stateView) Proposed() bool {
	return v.Latest != nil && v.Latest.Better && (v.Active == nil || v.Active.Version != v.Latest.Version)
}

// policyView is the page of one policy's model.
type policyView struct {
	stateView
	IsOperator bool
	HasBuiltin bool // the result counts only what differs from a built-in rule
	Adjusted   bool // the operator has just chosen to hold fewer or more
	Try        *tryView
	Moderators []moderatorView
	RecallURL  string
	Searched   bool // for Matches
	Matches    []domain.ID
	Shown      []domain.LearningItem // the first of Matches
}

type moderatorView struct {
	domain.ModeratorLabels
	Name    string
	Ignored bool
}

// changeView is one class of content in the result of a training.
type changeView struct {
	domain.LearningChange
	Title string
}

// Changes returns the classes of content that the latest training was tested on.
func (v *policyView) Changes() []changeView {
	return []changeView{{v.Latest.Violations, "Removed, or answered with Yes"},
		{v.Latest.Approved, "Approved, or answered with No"}, {v.Latest.Unreviewed, "Not reviewed"}}
}

// Upheld returns the percentage of the reviewed holds that moderators upheld.
func (v *policyView) Upheld() int { return 100 * v.Active.Upheld / max(v.Active.Reviewed, 1) }

// UnreviewedPercent returns how much of the unreviewed content the latest training would newly hold, rounded up.
func (v *policyView) UnreviewedPercent() int {
	total := max(v.Latest.Unreviewed.Total, 1)
	return (100*v.Latest.Unreviewed.Held + total - 1) / total
}

// Percent formats a share for the settings form.
func (v *policyView) Percent(share float64) string { return strconv.FormatFloat(100*share, 'g', 4, 64) }

// Needed returns the minimum number of the examples that the latest training lacked.
func (v *policyView) Needed() int {
	if v.Latest.Outcome == domain.LearningTooFewHarmless {
		return domain.MinLearningHarmless
	}
	return domain.MinLearningViolations
}

// BulkFields returns the form fields of the bulk action that sends the matches to review. A Yes overrides an earlier
// approval, so it includes reviewed content.
func (v *policyView) BulkFields() map[string]string {
	return map[string]string{
		"bulk":     string(domain.BulkReview),
		"when":     web.AllContent,
		"only":     joinIDs(v.Matches),
		"reviewed": "1",
		"policy":   v.Policy,
	}
}

// PolicyPage shows what a policy's model has learned, and how it performs. With ?matches, it also finds past matches.
func (g *Handlers) PolicyPage(c *edge.Call) error {
	id, _ := c.UserValue("policy").(string)
	if space := g.impliedSpace(c); space != "" && g.Policies(space).Find(id) != nil {
		return c.SeeOther(web.LearningURL(space, id))
	}
	return g.showPolicy(c, http.StatusOK, nil)
}

func (g *Handlers) showPolicy(c *edge.Call, status int, faults *web.FormErrors) error {
	p, err := g.policy(c)
	if err != nil {
		return err
	}
	service := g.Services.Learning
	key := keyOf(c, p)
	state, err := service.Learning(c.Context(), key)
	if err != nil {
		return domain.Wrap("learning.showPolicy", err)
	}
	v := &policyView{
		stateView:  stateView{state, p.Name},
		IsOperator: c.IsOperator(),
		HasBuiltin: g.Policies(c.Slug()).ScoringRule(p.ID) != "",
		Moderators: moderatorsOf(&state, g.NameLookup(c)),
		Adjusted:   c.QueryArgs().Has("adjusted"),
	}
	v.RecallURL = recallURL(c, v.stateView)
	if c.QueryArgs().Has("matches") { // the search is slow; if it fails, the page offers it again
		v.Matches, err = service.PastMatches(c.Context(), key)
		v.Searched = err == nil
		first, _ := service.LessonOf(c.Context(), key, v.Matches[:min(len(v.Matches), matchesShown)])
		v.Shown = first.Items
	}

	show := func(status int, f *web.FormErrors) error {
		return g.render(c, status, "learning_policy.html", web.View{Title: p.Name, Errors: f, Data: v})
	}
	if v.Try, err = g.try(c, key, state.Latest); err != nil {
		return g.RedisplayForm(c, err, show)
	}
	return show(status, faults)
}

// recallURL links to the recall of a model's holds. It is empty if the space has never turned on a model.
func recallURL(c *edge.Call, v stateView) string {
	if set, err := c.Rules().RuleSet(c.Context()); err == nil && web.FindRule(&set, domain.LearnedRule) == nil {
		return ""
	}
	query := url.Values{"rule": {domain.LearnedRule}, "name": {v.Name}, "space": {c.Slug()}}
	if v.Active != nil {
		query.Set("from", v.Active.Since.Format(time.RFC3339))
	}
	return "/moderation/recall?" + query.Encode()
}

// moderatorsOf lists the moderators who have provided labels or are ignored.
func moderatorsOf(state *domain.Learning, nameOf func(domain.ID) string) (all []moderatorView) {
	for _, m := range cmp.Or(state.Latest, &domain.LearningResult{}).Moderators {
		all = append(all, moderatorView{m, nameOf(m.ID), slices.Contains(state.Settings.Ignore, m.ID)})
	}
	for _, id := range state.Settings.Ignore {
		if !slices.ContainsFunc(all, func(m moderatorView) bool { return m.ID == id }) {
			all = append(all, moderatorView{domain.ModeratorLabels{ID: id}, nameOf(id), true})
		}
	}
	return all
}

// submit runs a form of the policy's page, and returns to that page, or to the local page in the field next.
func (g *Handlers) submit(c *edge.Call, run func(*edge.Form, domain.LearningCommand) error) error {
	form, err := c.Form()
	if err != nil {
		return err
	}
	cmd, err := g.command(c)
	if err == nil {
		err = domain.Wrap("learning.submit", run(form, cmd))
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error { return g.showPolicy(c, status, f) })
	}
	if next := form.Get("next"); next != "" {
		return c.SeeOther(g.SafeNext(next))
	}

	page := web.LearningURL(cmd.Space, cmd.Policy)
	if form.Get("past") != "" {
		page += "&matches=1"
	}
	if form.Get("adjust") != "" {
		page += "&adjusted=1"
	}
	return c.SeeOther(page)
}

// followUp returns a further command of the same request, with its own ID and audit entry.
func followUp(c *edge.Call, cmd domain.LearningCommand, action string) domain.LearningCommand {
	c.AuditAction(action)
	cmd.ID = domain.DerivedCommandID(action, cmd.ID[:])
	return cmd
}

// TrainForm trains a candidate and shows the result.
func (g *Handlers) TrainForm(c *edge.Call) error {
	return g.submit(c, func(_ *edge.Form, cmd domain.LearningCommand) error {
		_, err := g.Services.Learning.TrainModel(c.Context(), cmd)
		return err
	})
}

// ActivateForm turns on the candidate that the page showed, and saves whether to keep it up to date. A switch on
// another page sends next, and leaves that setting as it is.
func (g *Handlers) ActivateForm(c *edge.Call) error {
	return g.submit(c, func(form *edge.Form, cmd domain.LearningCommand) error {
		if err := g.Services.Learning.ActivateModel(c.Context(), cmd, form.Get("version")); err != nil {
			return err
		}
		if form.Get("next") != "" {
			return nil
		}
		return g.configure(c, followUp(c, cmd, "learning.configure"),
			api.LearningSettingsChange{AutoUpdate: new(form.Get("auto") != "")})
	})
}

// DeactivateForm turns off a model.
func (g *Handlers) DeactivateForm(c *edge.Call) error {
	return g.submit(c, func(_ *edge.Form, cmd domain.LearningCommand) error {
		return g.Services.Learning.DeactivateModel(c.Context(), cmd)
	})
}

// SettingsForm saves the settings, and trains with them.
func (g *Handlers) SettingsForm(c *edge.Call) error {
	return g.submit(c, func(form *edge.Form, cmd domain.LearningCommand) error {
		change, err := settingsChange(form)
		if err != nil {
			return err
		}
		if err := g.configure(c, cmd, change); err != nil {
			return err
		}

		_, err = g.Services.Learning.TrainModel(c.Context(), followUp(c, cmd, "learning.train"))
		return err
	})
}

// settingsChange reads a settings form. "Hold fewer" and "Hold more" send adjust, and change only the share.
func settingsChange(form *edge.Form) (change api.LearningSettingsChange, _ error) {
	if text := form.Get("share"); text != "" {
		percent, _ := strconv.ParseFloat(strings.TrimSpace(text), 64) // validation refuses zero
		change.Share = new(percent / 100)
	}
	if form.Get("adjust") != "" {
		return change, nil
	}

	ignore, err := parseIDs(strings.Join(form.Values["ignore"], " "))
	change.Ignore = &ignore
	change.AutoUpdate = new(form.Get("auto") != "")
	return change, err
}
