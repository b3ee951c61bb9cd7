package api

import "ticketing/domain"

// QualityRates are the shares of decisions that get a blind second review, from 0 to 100.
type QualityRates struct {
	AllowedPercent   float64 `json:"allowedPercent"`   // of content that the rules published
	StoppedPercent   float64 `json:"stoppedPercent"`   // of content that the rules held or rejected
	ModeratorPercent float64 `json:"moderatorPercent"` // of moderators' decisions
}

// QualitySettings are the rates that apply in a space.
type QualitySettings struct {
	QualityRates
	Inherited bool `json:"inherited"` // the space uses the server's rates
}

// A QualitySample is content for a blind second review. Until it has a Result, nothing in it depends on a decision.
type QualitySample struct {
	ID          domain.ID       `json:"id"`
	Kind        domain.ItemKind `json:"kind"`
	Title       string          `json:"title,omitempty"`
	Text        string          `json:"text"`
	ThreadTitle string          `json:"threadTitle,omitempty"`
	ParentText  string          `json:"parentText,omitempty"`
	Images      *ReviewImages   `json:"images,omitzero"` // without hashes and matches
	Result      *QualityResult  `json:"result,omitzero"`
}

// QualitySamples is a page of open samples.
type QualitySamples struct {
	Items []QualitySample `json:"items"`
	Open  int             `json:"open"` // the number that the caller may review, on all pages
	Next  string          `json:"next,omitempty"`
}

// A QualityReview answers a sample with [domain.OutcomeApprove] or [domain.OutcomeReject].
type QualityReview struct {
	Outcome string `json:"outcome"`
}

// A QualityResult compares a review with the sampled decisions. Statuses that do not apply are zero.
type QualityResult struct {
	Review      domain.Status `json:"review"`
	Agrees      bool          `json:"agrees"` // with Moderator if that is set, and otherwise with Automatic
	Automatic   domain.Status `json:"automatic,omitzero"`
	StoppedBy   []string      `json:"stoppedBy,omitempty"`
	Moderator   domain.Status `json:"moderator,omitzero"`
	Current     domain.Status `json:"current,omitzero"` // zero if the content was edited since
	Correctable bool          `json:"correctable"`
	// Trial marks the sample of a trial. Automatic is then what the rules would have decided, and Current is zero.
	Trial bool `json:"trial,omitzero"`
}

// A QualityCorrection names the ticket in which a moderator can correct a decision.
type QualityCorrection struct {
	Ticket domain.ID `json:"ticket"`
}

// QualityStatistics are the results of a space's second reviews.
type QualityStatistics struct {
	Days        int  `json:"days"`
	Sampled     int  `json:"sampled"`
	Reviewed    int  `json:"reviewed"`
	Open        int  `json:"open"` // now, regardless of Days
	BacklogFull bool `json:"backlogFull"`
	// Overall covers the automatic decision as a whole, including raid detection and lockdowns.
	Overall    QualityAccuracy    `json:"overall"`
	Rules      []QualityAccuracy  `json:"rules"`
	Agreement  QualityAgreement   `json:"agreement"`
	Moderators []QualityAgreement `json:"moderators"`
}

// QualityAccuracy is a rule's precision and recall. Each is nil if no review bears on it.
type QualityAccuracy struct {
	Rule      string           `json:"rule,omitempty"`
	Name      string           `json:"name,omitempty"` // of a named rule within Rule, which has no recall
	Precision *QualityEstimate `json:"precision,omitzero"`
	Recall    *QualityEstimate `json:"recall,omitzero"`
}

// QualityAgreement compares moderators' decisions with their second reviews.
type QualityAgreement struct {
	Moderator *domain.Author   `json:"moderator,omitzero"` // who decided first; nil for all moderators
	Share     *QualityEstimate `json:"share,omitzero"`
	Kappa     *QualityEstimate `json:"kappa,omitzero"` // nil until both sides have approved and rejected something
}

// A QualityEstimate is an estimate with its 95% confidence interval.
type QualityEstimate struct {
	Value   float64 `json:"value"`
	Low     float64 `json:"low"`
	High    float64 `json:"high"`
	Reviews int     `json:"reviews"` // the number of reviews that it is based on
	// Sufficient is false if there are fewer than 10 reviews, or if the interval is wider than 0.5.
	Sufficient bool `json:"sufficient"`
}
