package api

import "ticketing/domain"

// LearningSettingsChange changes the [domain.LearningSettings] that are not nil.
type LearningSettingsChange struct {
	Share      *float64     `json:"share,omitzero"`
	AutoUpdate *bool        `json:"autoUpdate,omitzero"`
	Ignore     *[]domain.ID `json:"ignore,omitzero"`
}

// LearningActivation turns on the result of a policy's latest training.
type LearningActivation struct {
	Version string `json:"version,omitempty"` // if set, the request fails unless the result has this version
}

// LearningAnswer says whether past content violates a policy.
type LearningAnswer struct {
	Decisions []domain.ID `json:"decisionIds"`
	Answer    string      `json:"answer"` // yes, no or skip
}
