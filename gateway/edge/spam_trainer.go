package edge

import (
	"context"

	"ticketing/api"
)

// SpamTrainer retrains the model of the spam rule on moderator decisions.
type SpamTrainer interface {
	// TrainSpam changes nothing. It is Conflict if the rule is off, there are too few decisions, or this node is
	// already training.
	TrainSpam(ctx context.Context) (TrainedSpam, error)
}

// TrainedSpam is a retrained module, the configuration to run it with, and its evaluation.
type TrainedSpam struct {
	Report         api.Training
	Module, Config []byte
	RuleChanged    uint64 // the ETag of the rule that it was compared with
}
