package api

import (
	"cmp"
	"time"

	"ticketing/domain"
)

// PolicySet is the policies that are in force on the server or in a space.
type PolicySet struct {
	Meta
	// Inherited reports that a space has no policies of its own, and uses the server's.
	Inherited bool                  `json:"inherited"`
	Policies  []domain.Policy       `json:"policies"`
	Strikes   domain.StrikeSettings `json:"strikes"`
}

// NewPolicy is the content of a policy's next version. Only Name is required.
type NewPolicy struct {
	Name        string                `json:"name"`
	Reason      string                `json:"reason,omitempty"` // default: the name
	Description string                `json:"description,omitempty"`
	Weight      *int                  `json:"weight,omitempty"`   // default: 1
	Severity    domain.PolicySeverity `json:"severity,omitempty"` // default: medium
	Category    string                `json:"category,omitempty"` // default: other_violation_tc
	Law         string                `json:"law,omitempty"`
	Rules       []string              `json:"rules,omitempty"`
}

// Policy returns the policy with this content and the given ID. It has no version yet.
func (p *NewPolicy) Policy(id string) domain.Policy {
	ref := domain.PolicyRef{
		ID:       id,
		Name:     p.Name,
		Weight:   *cmp.Or(p.Weight, new(1)),
		Severity: p.Severity,
		Category: p.Category,
		Law:      p.Law,
	}
	return domain.Policy{PolicyRef: ref, Reason: p.Reason, Description: p.Description, Rules: p.Rules}
}

// Statement is the statement of reasons for one restriction. See [domain.Statement] for its fields.
type Statement struct {
	ID          domain.ID         `json:"id,omitzero"`
	Restriction string            `json:"restriction"`
	Space       string            `json:"space,omitempty"`
	ServerWide  bool              `json:"serverWide,omitzero"`
	Kind        domain.ItemKind   `json:"kind,omitzero"`
	Subject     domain.ID         `json:"subject,omitzero"`
	Revision    uint32            `json:"revision,omitzero"`
	At          time.Time         `json:"at,omitzero"`
	Until       time.Time         `json:"until,omitzero"`
	Source      string            `json:"source,omitempty"`
	Policy      *domain.PolicyRef `json:"policy,omitzero"`
	Points      int               `json:"points,omitzero"`

	// Part is set if a part of a profile was removed: name, bio or picture.
	Part domain.OutcomeDetail `json:"part,omitempty"`

	AutomatedDetection bool `json:"automatedDetection"`
	AutomatedDecision  bool `json:"automatedDecision"`
	Reversed           bool `json:"reversed,omitzero"`

	// Inaccessible means that the caller cannot read the space. Space is then empty.
	Inaccessible bool `json:"inaccessible,omitzero"`

	URL      string        `json:"url,omitempty"` // where the author reads the statement and can appeal
	Language string        `json:"language"`      // of Text
	Text     StatementText `json:"text"`
}

// StatementText is a statement of reasons in words, as plain text that can be shown to the author.
type StatementText struct {
	Restriction string `json:"restriction"` // what was restricted, where and for how long
	Facts       string `json:"facts"`
	Reason      string `json:"reason,omitempty"` // the words of the rule or the moderator
	Ground      string `json:"ground"`           // the policy or the law
	Automation  string `json:"automation"`
	Redress     string `json:"redress"`
}

// StrikeSettingsChange has new values for [domain.StrikeSettings]. Nil fields stay as they are.
type StrikeSettingsChange struct {
	Days       *int                      `json:"days,omitempty"`
	CountRules *bool                     `json:"countRules,omitempty"`
	Thresholds *[]domain.StrikeThreshold `json:"thresholds,omitempty"`
}
