package api

import "ticketing/domain"

// NewTraining asks the server to retrain the spam model on moderator decisions.
type NewTraining struct {
	Shadow bool `json:"shadow,omitzero"` // start the new model as the rule's shadow, if it is better
}

// Training compares a retrained spam model with the active version, on decisions that neither was trained on.
type Training struct {
	Spam       int              `json:"spam"`       // distinct examples
	Legitimate int              `json:"legitimate"` // distinct examples
	Unused     int              `json:"unused"`     // rejections for other or unknown reasons
	Before     domain.Confusion `json:"before"`
	After      domain.Confusion `json:"after"`
	Better     bool             `json:"better"` // the new model makes fewer mistakes
	Gains      TrainingChanges  `json:"gains"`  // only the new model agrees with the moderator
	Losses     TrainingChanges  `json:"losses"` // only the active version does
	// Shadow is the version that now runs as the shadow, if the request started one.
	Shadow string `json:"shadow,omitempty"`
}

// TrainingChanges are the decisions on which two models differ.
type TrainingChanges struct {
	Count   int              `json:"count"`
	Samples []TrainingSample `json:"samples"` // up to 10
}

// TrainingSample is the beginning of a text, and the moderator's label.
type TrainingSample struct {
	Text string `json:"text"`
	Spam bool   `json:"spam"`
}
