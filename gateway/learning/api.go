// Package learning serves the API and the pages on which moderators teach a policy's model, and operators turn it on.
package learning

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serve the routes of this package.
type Handlers struct {
	*web.Web
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{w} }

// policy returns the policy in the path, if the server can learn it.
func (g *Handlers) policy(c *edge.Call) (*domain.Policy, error) {
	id, _ := c.UserValue("policy").(string)
	p := g.Policies(c.Slug()).Find(id)
	if p == nil {
		return nil, domain.Errorf(domain.NotFound, "Policy not found.")
	}
	return p, nil
}

func keyOf(c *edge.Call, p *domain.Policy) domain.LearningKey {
	return domain.LearningKey{Space: c.Slug(), Policy: p.ID}
}

// command returns the request's command about the policy in the path.
func (g *Handlers) command(c *edge.Call) (cmd domain.LearningCommand, err error) {
	p, err := g.policy(c)
	if err != nil {
		return cmd, err
	}
	c.AuditTarget("learning", p.ID)
	meta, err := c.Meta()
	return domain.LearningCommand{Meta: meta, By: c.Caller.Principal(), LearningKey: keyOf(c, p)}, err
}

func respond(c *edge.Call, body any, err error) error {
	if err != nil {
		return domain.Wrap("learning.respond", err)
	}
	return c.Reply(http.StatusOK, body)
}

// List returns the state of every policy's model.
func (g *Handlers) List(c *edge.Call) error {
	all, err := g.Services.Learning.LearningOverview(c.Context(), c.Slug())
	return respond(c, api.List[domain.Learning]{Items: edge.OrEmpty(all)}, err)
}

// Get returns the state of one model.
func (g *Handlers) Get(c *edge.Call) error {
	p, err := g.policy(c)
	if err != nil {
		return err
	}
	state, err := g.Services.Learning.Learning(c.Context(), keyOf(c, p))
	return respond(c, &state, err)
}

// Configure changes the settings that the request has.
func (g *Handlers) Configure(c *edge.Call) error {
	var in api.LearningSettingsChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	cmd, err := g.command(c)
	if err != nil {
		return err
	}
	if err := g.configure(c, cmd, in); err != nil {
		return err
	}
	return g.Get(c)
}

func (g *Handlers) configure(c *edge.Call, cmd domain.LearningCommand, in api.LearningSettingsChange) error {
	state, err := g.Services.Learning.Learning(c.Context(), cmd.LearningKey)
	old := &state.Settings
	s := domain.LearningSettings{
		Share:      *cmp.Or(in.Share, &old.Share),
		Ignore:     *cmp.Or(in.Ignore, &old.Ignore),
		AutoUpdate: *cmp.Or(in.AutoUpdate, &old.AutoUpdate),
	}
	if err = cmp.Or(err, s.Validate()); err == nil {
		err = g.Services.Learning.ConfigureLearning(c.Context(), cmd, s)
	}
	return domain.Wrap("learning.configure", err)
}

// Train waits for a new candidate.
func (g *Handlers) Train(c *edge.Call) error {
	cmd, err := g.command(c)
	if err != nil {
		return err
	}
	result, err := g.Services.Learning.TrainModel(c.Context(), cmd)
	return respond(c, &result, err)
}

// replayTraining returns the latest result instead of training again. A retry note must not quote content.
func (g *Handlers) replayTraining(c *edge.Call, _ *domain.StoredReply) error {
	p, err := g.policy(c)
	if err != nil {
		return err
	}

	state, err := g.Services.Learning.Learning(c.Context(), keyOf(c, p))
	if err == nil && state.Latest == nil {
		err = domain.ErrReplyDeleted
	}
	return respond(c, state.Latest, err)
}

// replaySwitch keeps a late retry from turning a model on or off again.
func (g *Handlers) replaySwitch(c *edge.Call, _ *domain.StoredReply) error { return g.Get(c) }

// Activate turns on the latest candidate.
func (g *Handlers) Activate(c *edge.Call) error {
	var in api.LearningActivation
	if err := c.OptionalJSON(&in); err != nil {
		return err
	}
	cmd, err := g.command(c)
	if err != nil {
		return err
	}
	if err := g.Services.Learning.ActivateModel(c.Context(), cmd, in.Version); err != nil {
		return domain.Wrap("learning.Activate", err)
	}
	return g.Get(c)
}

// Deactivate turns off a model.
func (g *Handlers) Deactivate(c *edge.Call) error {
	cmd, err := g.command(c)
	if err != nil {
		return err
	}
	if err := g.Services.Learning.DeactivateModel(c.Context(), cmd); err != nil {
		return domain.Wrap("learning.Deactivate", err)
	}
	return g.Get(c)
}

func queryHint(c *edge.Call) (string, error) {
	hint, err := c.Query("hint")
	if hint = strings.TrimSpace(hint); utf8.RuneCountInString(hint) > domain.MaxLearningHint {
		err = domain.InvalidField("hint", "The example can have at most %d characters.", domain.MaxLearningHint)
	}
	return hint, err
}

// Lesson returns the next items to answer.
func (g *Handlers) Lesson(c *edge.Call) error {
	p, err := g.policy(c)
	hint, hintErr := queryHint(c)
	if err := cmp.Or(err, hintErr); err != nil {
		return err
	}
	lesson, err := g.Services.Learning.NextLesson(c.Context(), keyOf(c, p), hint)
	return respond(c, &lesson, err)
}

// Answer records whether past items violate the policy.
func (g *Handlers) Answer(c *edge.Call) error {
	var in api.LearningAnswer
	if err := c.JSON(&in); err != nil {
		return err
	}
	cmd, err := g.command(c)
	if err != nil {
		return err
	}
	if err := g.teach(c, cmd, in); err != nil {
		return err
	}
	c.SetStatusCode(http.StatusNoContent)
	return nil
}

func (g *Handlers) teach(c *edge.Call, cmd domain.LearningCommand, in api.LearningAnswer) error {
	var faults domain.Fields
	if !slices.Contains([]string{domain.AnswerYes, domain.AnswerNo, domain.AnswerSkip}, in.Answer) {
		faults.Add("answer", "The answer must be yes, no or skip.")
	}
	if n := len(in.Decisions); n == 0 || n > domain.MaxInvestigationItems {
		faults.Add("decisionIds", "Select 1 to %d items.", domain.MaxInvestigationItems)
	}
	err := faults.Err()
	if err == nil {
		err = g.Services.Learning.Teach(c.Context(),
			domain.Teach{LearningCommand: cmd, Decisions: in.Decisions, Answer: in.Answer})
	}
	return domain.Wrap("learning.teach", err)
}

// Matches returns the decision IDs of published content that appears to violate the policy.
func (g *Handlers) Matches(c *edge.Call) error {
	p, err := g.policy(c)
	if err != nil {
		return err
	}
	ids, err := g.Services.Learning.PastMatches(c.Context(), keyOf(c, p))
	return respond(c, api.List[domain.ID]{Items: edge.OrEmpty(ids)}, err)
}
