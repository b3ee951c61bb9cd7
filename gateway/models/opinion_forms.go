package models

import (
	"cmp"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const (
	opinionCard = "/plugins#second-opinion"

	// harmlessText shows whether a provider works before it gets any member's content.
	harmlessText = "Thank you, that was helpful."
)

var errOpinionChanged = domain.Errorf(domain.Precondition,
	"The second opinion was changed after you opened this page. Read its current settings, and try again.")

// SaveOpinion runs one of the card's forms, and returns to the card. It changes only the settings that the form has.
func (g *Handlers) SaveOpinion(c *edge.Call, sent *edge.Form) error {
	cmd, err := g.opinionCommand(c, sent)
	if err != nil {
		return err
	}

	f := form{sent.Values}
	s := &cmd.Settings
	wasOn := s.Enabled
	notice := "noted"
	switch f.Get("do") {
	case "provider":
		notice, err = g.changeProvider(c, &cmd, f)
	case "on":
		s.Enabled = true
		s.DailyBudget = number(f.Get("dailyBudget"))
		if !wasOn {
			notice, err = g.checkProvider(c, cmd.ModelDraft)
		}
	case "off":
		s.Enabled = false
		notice = "opinion-off"
	case "policy":
		s.Policy, _ = policyFor(g.Site().Rules)
	default:
		err = domain.Errorf(domain.BadRequest, "The form is incomplete. Reload the page and try again.")
	}
	if err != nil {
		return err
	}

	if _, err := g.save(c, cmd); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, opinionCard, notice)
}

// opinionCommand returns the command that saves the second opinion unchanged. The command fails if the form showed
// other settings than the saved ones, because the owner has not seen what those send. Turning off always succeeds.
func (g *Handlers) opinionCommand(c *edge.Call, sent *edge.Form) (cmd domain.SaveModelEndpoint, err error) {
	cmd.Name = opinionName
	if cmd.IfMatch, err = edge.FormVersion(sent); err != nil {
		return cmd, err
	}
	if cmd.IfMatch == 0 && sent.Get("do") == "provider" {
		cmd.New = true
		cmd.Settings = g.opinionDefaults(c)
		return cmd, nil
	}

	saved, err := g.savedOpinion(c)
	if err != nil {
		return cmd, err
	}

	cmd.Settings = saved.ModelSettings
	switch {
	case sent.Get("do") == "off":
		cmd.IfMatch = saved.Version
	case sent.Get("do") == "on" && !saved.Enabled && cmd.IfMatch != saved.Version:
		return cmd, errOpinionChanged // before the test sentence is sent
	}
	return cmd, nil
}

func (g *Handlers) savedOpinion(c *edge.Call) (domain.ModelEndpoint, error) {
	saved, err := g.find(c, opinionName)
	if domain.KindOf(err) == domain.NotFound {
		err = domain.Errorf(domain.Conflict, "The second opinion has no provider. Enter one first.")
	}
	return saved, err
}

// changeProvider applies the provider's fields. Another URL or other sites turn the second opinion off, so that the
// owner reads what would be sent first.
func (g *Handlers) changeProvider(c *edge.Call, cmd *domain.SaveModelEndpoint, f form) (notice string, err error) {
	s := &cmd.Settings
	before := *s
	s.URL = strings.TrimSpace(f.Get("url"))
	s.Model = strings.TrimSpace(f.Get("model"))
	cmd.Secret = f.secret()
	if f.Has("sites") {
		s.DefaultSpace = f.Get("defaultSpace") != ""
		s.Spaces = f.Values["spaces"]
	}

	s.Enabled = true // the settings must be complete enough to be turned on
	if err := s.Validate(); err != nil {
		return "", err
	}

	addsSite := (s.DefaultSpace && !before.DefaultSpace) ||
		slices.ContainsFunc(s.Spaces, func(slug string) bool { return !before.Covers(slug) })
	if !before.Enabled || s.URL != before.URL || addsSite {
		s.Enabled = false
		return "opinion-saved", nil
	}
	return g.checkProvider(c, cmd.ModelDraft)
}

// checkProvider sends a harmless sentence, and returns an error that names the cause unless it gets a verdict.
func (g *Handlers) checkProvider(c *edge.Call, draft domain.ModelDraft) (notice string, err error) {
	if err := draft.Settings.Validate(); err != nil {
		return "", err
	}
	if _, err := c.Meta(); err != nil { // the form will not be saved
		return "", err
	}

	answer, err := g.test(c, draft, harmlessText, "")
	switch {
	case err != nil:
		return "", err
	case answer.Verdict == domain.ModelViolation:
		return "opinion-strict", nil
	case answer.Verdict == domain.ModelClean, answer.Failure == domain.ModelFailedBudget:
		return "opinion-on", nil // a used-up budget must not block the form that raises it
	case answer.Failure == domain.ModelFailedTimeout:
		answer.Rationale += " A model that has just started is slower, so try again, or use a faster one."
	}
	return "", domain.Errorf(domain.Conflict, "The model gave no verdict on a test sentence, so nothing was changed. %s",
		cmp.Or(answer.Rationale, "The model gave no usable answer."))
}

// StepOpinionTrial runs one step of the trial with the saved settings, and returns the card with the result so far.
func (g *Handlers) StepOpinionTrial(c *edge.Call, sent *edge.Form) (*Opinion, error) {
	saved, err := g.savedOpinion(c)
	if err != nil {
		return nil, err
	}
	version, err := edge.FormVersion(sent)
	if err != nil {
		return nil, err
	}

	panel := trialPanel{TrialURL: OpinionTrialPath}
	switch {
	case c.Resumed(): // a form that was restored after signing in is only shown
	case version != saved.Version:
		err = errOpinionChanged
	default:
		draft := domain.ModelDraft{Name: opinionName, Settings: saved.ModelSettings}
		err = g.advanceTrial(c, &panel, draft, form{sent.Values})
	}
	if err != nil {
		err = g.RedisplayForm(c, err, func(_ int, f *web.FormErrors) error {
			panel.PanelFaults = map[string]*web.FormErrors{"trial": f}
			return nil
		})
	}
	if err != nil {
		return nil, err
	}

	o, err := g.Opinion(c)
	if o != nil {
		o.trialPanel = panel
	}
	return o, err
}
