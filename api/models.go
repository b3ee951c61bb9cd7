package api

import "ticketing/domain"

// ModelChange describes an external model endpoint; see [domain.ModelSettings]. A nil field keeps its saved value, or
// its default if no endpoint has the name.
type ModelChange struct {
	Name   string  `json:"name,omitempty"`
	Secret *string `json:"secret,omitzero"` // the provider's API key; "" removes it

	Enabled    *bool     `json:"enabled,omitzero"`
	Format     *string   `json:"format,omitzero"`
	URL        *string   `json:"url,omitzero"`
	Model      *string   `json:"model,omitzero"`
	Policy     *string   `json:"policy,omitzero"`
	Categories *[]string `json:"categories,omitzero"`
	Threshold  *int      `json:"threshold,omitzero"`

	DefaultSpace *bool     `json:"defaultSpace,omitzero"`
	Spaces       *[]string `json:"spaces,omitzero"`
	AllSpaces    *bool     `json:"allSpaces,omitzero"`

	ScoreBands          *[]domain.ScoreBand `json:"scoreBands,omitzero"`
	UnsupportedLanguage *bool               `json:"unsupportedLanguage,omitzero"`
	MinReports          *int                `json:"minReports,omitzero"`
	SamplePercent       *int                `json:"samplePercent,omitzero"`

	HideWhileWaiting *bool   `json:"hideWhileWaiting,omitzero"`
	Hold             *bool   `json:"hold,omitzero"`
	Release          *bool   `json:"release,omitzero"`
	OnFailure        *string `json:"onFailure,omitzero"`

	TimeoutSeconds *int `json:"timeoutSeconds,omitzero"`
	MaxWaitSeconds *int `json:"maxWaitSeconds,omitzero"`
	Concurrency    *int `json:"concurrency,omitzero"`
	QueueLimit     *int `json:"queueLimit,omitzero"`
	DailyBudget    *int `json:"dailyBudget,omitzero"`

	Newcomers       *bool   `json:"newcomers,omitzero"`
	SendImages      *bool   `json:"sendImages,omitzero"`
	WithImages      *bool   `json:"withImages,omitzero"`
	KeepRefused     *bool   `json:"keepRefused,omitzero"`
	MaxTextBytes    *int    `json:"maxTextBytes,omitzero"`
	MaxTokens       *int    `json:"maxTokens,omitzero"`
	ReasoningEffort *string `json:"reasoningEffort,omitzero"`
}

// NewModelTest asks a saved or unsaved endpoint about one text.
type NewModelTest struct {
	Endpoint ModelChange `json:"endpoint"`
	Text     string      `json:"text"`
	Locale   string      `json:"locale,omitempty"`
}

// NewModelTrial starts or continues a policy trial, which compares a model's answers with past human decisions.
type NewModelTrial struct {
	Endpoint ModelChange `json:"endpoint"`
	Size     int         `json:"size,omitzero"`    // decisions to sample; 50 by default
	Cursor   string      `json:"cursor,omitempty"` // Next of the previous response
}

// ModelTrial is the result of a policy trial so far.
type ModelTrial struct {
	Total   int `json:"total"`
	Done    int `json:"done"`
	Unknown int `json:"unknown"` // items without a usable answer, and items that were deleted during the trial
	// Confusion counts the usable answers. Content that a moderator rejected is positive.
	Confusion     Confusion           `json:"confusion"`
	Agreement     float64             `json:"agreement"`           // the share of usable answers that agree, from 0 to 1
	Disagreements []ModelDisagreement `json:"disagreements"`       // the first 50
	LastError     string              `json:"lastError,omitempty"` // about the latest unusable answer
	// Next continues the trial. It is empty when the trial is complete, or has stopped because calls kept failing.
	Next string `json:"next,omitempty"`
}

// ModelDisagreement is content about which the model and a moderator disagree.
type ModelDisagreement struct {
	Decision  domain.ID       `json:"decision"` // the automatic decision about the content
	Excerpt   string          `json:"excerpt"`
	Human     domain.Status   `json:"human"` // approved or rejected
	Labels    []domain.Scored `json:"labels,omitempty"`
	Rationale string          `json:"rationale,omitempty"`
}
