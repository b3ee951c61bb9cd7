package gateway

import (
	"context"

	"ticketing/api"
	goclient "ticketing/client"
	"ticketing/gateway/edge"
)

// memoryTrainer reports a model that is not better. The tests in test/server/spaces use the real trainer.
type memoryTrainer struct{}

func (memoryTrainer) TrainSpam(context.Context) (edge.TrainedSpam, error) {
	losses := api.TrainingChanges{Count: 1, Samples: []api.TrainingSample{{Text: "Buy!", Spam: true}}}
	return edge.TrainedSpam{Report: api.Training{Spam: 10, Legitimate: 10, Losses: losses}}, nil
}

func (p *goProgram) usePresetsAndTraining() {
	_, createErr := p.CreateSpaceWith(p.ctx, goclient.NewSpace{Slug: "lobby", Name: "Lobby", Preset: "forum"})
	presets, listErr := p.Presets(p.ctx, "lobby")
	applied, applyErr := p.ApplyPreset(p.ctx, "lobby", "forum")
	training, err := p.TrainSpam(p.ctx, goclient.NewTraining{Shadow: true})
	p.ok(createErr, listErr, applyErr, err)
	if len(presets) != 5 || applied.Name != "forum" || training.Losses.Count != 1 || training.Shadow != "" {
		p.t.Errorf("%+v, %+v, %+v", presets, applied, training)
	}
}
