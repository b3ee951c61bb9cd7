package rules

import (
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// trainableRule is the rule whose model the server can retrain.
const trainableRule = "spam"

// Trainable reports whether the plugin's page links to training.
func (p *pluginTop) Trainable() bool { return p.Name == trainableRule && p.CanOpen("/train") }

// TrainSpam retrains the spam model, and starts it as a shadow if the request asks for that and the model is better.
func (g *Handlers) TrainSpam(c *edge.Call) error {
	var in api.NewTraining
	if err := c.OptionalJSON(&in); err != nil {
		return err
	}
	if _, err := c.Meta(); err != nil { // a malformed Idempotency-Key would otherwise fail only after the training
		return err
	}

	report, err := g.train(c, in)
	return c.Respond(report, err)
}

func (g *Handlers) train(c *edge.Call, in api.NewTraining) (*api.Training, error) {
	const op = "gateway.train"
	trained, err := g.Services.SpamTrainer.TrainSpam(c.Context())
	if err != nil || !in.Shadow || !trained.Report.Better {
		return &trained.Report, domain.Wrap(op, err)
	}
	c.AuditTarget("plugin", trainableRule)
	v, _, err := g.Services.Plugins.Upload(c.Context(), domain.UploadPlugin{
		Meta:   c.FreshMeta(),
		By:     c.Caller.Principal(),
		Name:   trainableRule,
		Module: trained.Module,
	})
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	set, err := g.Services.Plugins.RuleSet(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	cmd := baseCommand(web.FindRule(&set, trainableRule)) // a rule is never removed from its set
	cmd.Shadow = &domain.Candidate{Digest: v.Digest, Config: trained.Config}
	cmd.IfMatch = trained.RuleChanged
	cmd.Why = "retrained on moderator decisions"
	trained.Report.Shadow = v.Version
	c.AuditAction("rule.change")
	return &trained.Report, g.sendChange(c, cmd)
}

type trainingPage struct {
	pluginTop
	Report *api.Training // nil before training
}

// TrainingPage explains training, and offers the button that starts it.
func (g *Handlers) TrainingPage(c *edge.Call) error {
	return g.showTraining(c, http.StatusOK, nil, nil)
}

func (g *Handlers) showTraining(c *edge.Call, status int, report *api.Training, f *web.FormErrors) error {
	top, err := g.pluginTop(c, "train")
	if err != nil {
		return err
	}
	if top.Name != trainableRule {
		return edge.NotFound()
	}
	return g.Render(c, status, "plugin_training.html",
		web.View{Title: "Training: " + top.Name, Tab: "plugins", Errors: f, Data: &trainingPage{top, report}})
}

// TrainingForm shows the report. Training is deterministic, so the report's button trains again to start the shadow.
func (g *Handlers) TrainingForm(c *edge.Call) error {
	name, f, err := c.NamedForm()
	if err != nil {
		return err
	}
	if name != trainableRule {
		return edge.NotFound()
	}
	report, err := g.train(c, api.NewTraining{Shadow: f.Get("shadow") != ""})
	switch {
	case err != nil:
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showTraining(c, status, nil, fs)
		})
	case report.Shadow != "":
		return web.RedirectWithFlash(c, "/plugins/"+name, "shadowed")
	}
	return g.showTraining(c, http.StatusOK, report, nil)
}
