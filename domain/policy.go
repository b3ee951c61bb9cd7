package domain

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// Limits of a policy. Its name and its reason have at most [MaxChoice] characters each.
const (
	MaxPolicyID          = 40    // bytes
	MaxPolicyDescription = 2_000 // characters
	MaxPolicyWeight      = 100
	MaxPolicyRules       = 20
)

// PolicySeverity is how much harm a violation does while the content is visible. It orders the review queue.
type PolicySeverity uint8

// The zero severity means that no policy was named.
const (
	PolicyLow PolicySeverity = iota + 1
	PolicyMedium
	PolicyHigh
)

var policySeverityNames = [...]string{"", "low", "medium", "high"}

func (s PolicySeverity) String() string {
	if int(s) < len(policySeverityNames) {
		return policySeverityNames[s]
	}
	return ""
}

// MarshalText returns the severity's name.
func (s PolicySeverity) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads a severity's name. Anything else is Invalid.
func (s *PolicySeverity) UnmarshalText(text []byte) error {
	i := slices.Index(policySeverityNames[:], string(text))
	if i < 1 {
		return InvalidField("severity", "The severity must be low, medium or high.")
	}
	*s = PolicySeverity(i)
	return nil
}

// PolicyCategoryOther is the category of a policy that names none.
const PolicyCategoryOther = "other_violation_tc"

// PolicyCategories returns the categories of the EU's DSA Transparency Database, in lowercase and without the prefix
// STATEMENT_CATEGORY_.
func PolicyCategories() []string {
	return []string{"animal_welfare", "consumer_information", "cyber_violence", "cyber_violence_against_women",
		"data_protection_and_privacy_violations", "illegal_or_harmful_speech", "intellectual_property_infringements",
		"negative_effects_on_civic_discourse_or_elections", "not_specified_notice", PolicyCategoryOther,
		"protection_of_minors", "risk_for_public_security", "scams_and_fraud", "self_harm",
		"unsafe_and_prohibited_products", "violence"}
}

// A PolicyRef names one version of a [Policy]. It repeats what the review queue, strikes and statements of reasons
// need, so they look nothing up, and later edits of the policy change no decision. The zero value names no policy.
type PolicyRef struct {
	ID      string `cbor:"1,keyasint,omitempty" json:"id"`
	Version uint32 `cbor:"2,keyasint,omitempty" json:"version"`
	// Space is the space that wrote this version. It is empty for the server's policies.
	Space    string         `cbor:"3,keyasint,omitempty" json:"space,omitempty"`
	Name     string         `cbor:"4,keyasint,omitempty" json:"name"`
	Weight   int            `cbor:"5,keyasint,omitempty" json:"weight"` // strike points; 0: a violation is no strike
	Severity PolicySeverity `cbor:"6,keyasint,omitempty" json:"severity"`
	Category string         `cbor:"7,keyasint,omitempty" json:"category"` // one of [PolicyCategories]
	// Law is the legal provision that makes the content illegal. It is empty if the content only breaks the terms.
	Law string `cbor:"8,keyasint,omitempty" json:"law,omitempty"`
}

// IsZero reports whether no policy is named.
func (r PolicyRef) IsZero() bool { return r.ID == "" }

// A Policy is one kind of content or behavior that is not allowed. Reports, decisions and sanctions cite it. Every edit
// creates a new version.
type Policy struct {
	PolicyRef `cbor:"1,keyasint"`
	// Reason is the sentence that the author reads. It is unique within a [PolicySet].
	Reason      string `cbor:"2,keyasint" json:"reason"`
	Description string `cbor:"3,keyasint,omitempty" json:"description,omitempty"`
	// Rules lists the plugins that enforce the policy, as "toxicity" or, for one of its labels, "toxicity:threat".
	Rules []string `cbor:"4,keyasint,omitempty" json:"rules,omitempty"`
	// Since is when this version was saved. It is zero for a policy that was never edited.
	Since time.Time `cbor:"5,keyasint,omitzero" json:"since,omitzero"`
}

// stockPolicies are the policies of usualReasons, in the same order. Stored decisions cite them as version 1, so they
// must never change.
func stockPolicies() []Policy {
	stock := func(id, name string, weight int, severity PolicySeverity, category string) PolicyRef {
		return PolicyRef{ID: id, Version: 1, Name: name, Weight: weight, Severity: severity, Category: category}
	}
	return []Policy{{
		PolicyRef: stock("harassment", "Harassment or abuse", 2, PolicyMedium, "cyber_violence"),
		Reason:    defaultReasons[0], Rules: []string{"toxicity"},
		Description: "Do not insult, demean or bully other people.",
	}, {
		PolicyRef: stock("spam", "Spam or advertising", 1, PolicyLow, PolicyCategoryOther),
		Reason:    defaultReasons[1], Rules: []string{"spam", "links"},
		Description: "Do not post unsolicited advertising, scams or links that only promote something.",
	}, {
		PolicyRef:   stock("privacy", "Private information", 3, PolicyHigh, "data_protection_and_privacy_violations"),
		Reason:      defaultReasons[2],
		Description: "Do not share another person's address, phone number or other private details without consent.",
	}, {
		PolicyRef: stock("danger", "Threats or dangerous content", 3, PolicyHigh, "violence"),
		Reason:    defaultReasons[3], Rules: []string{"toxicity:threat"},
		Description: "Do not threaten anyone, or encourage violence or self-harm.",
	}, {
		PolicyRef:   stock("off-topic", "Off topic", 0, PolicyLow, PolicyCategoryOther),
		Reason:      defaultReasons[4],
		Description: "Keep to the subject of the discussion.",
	}, {
		PolicyRef: stock("duplicate", "Duplicate content", 0, PolicyLow, PolicyCategoryOther),
		Reason:    defaultReasons[5], Rules: []string{"repeat", "velocity:same-text"},
		Description: "Do not post the same content repeatedly.",
	}}
}

// normalize trims the policy's texts and fills in the defaults.
func (p *Policy) normalize() {
	p.Name = strings.TrimSpace(p.Name)
	p.Law = strings.TrimSpace(p.Law)
	p.Reason = cmp.Or(strings.TrimSpace(p.Reason), p.Name)
	p.Description = strings.TrimSpace(p.Description)
	p.Severity = cmp.Or(p.Severity, PolicyMedium)
	p.Category = cmp.Or(p.Category, PolicyCategoryOther)
}

// Validate reports every fault of a policy, as Invalid.
func (p *Policy) Validate() error {
	var f Fields
	if !validPolicyName(p.ID, MaxPolicyID, "-_") {
		f.Add("id", "The ID must be up to %d lowercase letters, digits, hyphens and underscores.", MaxPolicyID)
	}
	checkText(&f, "name", p.Name, MaxChoice, false)
	if p.Reason != p.Name {
		checkOptionalText(&f, "reason", p.Reason, MaxChoice, false)
	}
	checkOptionalText(&f, "description", p.Description, MaxPolicyDescription, true)
	checkOptionalText(&f, "law", p.Law, MaxChoice, false)
	if p.Weight < 0 || p.Weight > MaxPolicyWeight {
		f.Add("weight", "The weight must be 0 to %d strikes.", MaxPolicyWeight)
	}
	if p.Severity.String() == "" {
		f.Add("severity", "The severity must be low, medium or high.")
	}
	if !slices.Contains(PolicyCategories(), p.Category) {
		f.Add("category", "The category must be one of %s.", strings.Join(PolicyCategories(), ", "))
	}
	invalid := func(rule string) bool { return !validPolicyName(rule, MaxChoice, "-_.:") }
	if len(p.Rules) > MaxPolicyRules || slices.ContainsFunc(p.Rules, invalid) {
		f.Add("rules", "Enter at most %d rules, each as a name such as spam, or with a label as toxicity:threat.",
			MaxPolicyRules)
	}
	return f.Err()
}

func validPolicyName(s string, limit int, punctuation string) bool {
	return s != "" && len(s) <= limit && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789"+punctuation) == ""
}

// sameContent reports whether two policies differ in nothing but their version.
func (p *Policy) sameContent(other *Policy) bool {
	ref := other.PolicyRef
	ref.Version = p.Version
	ref.Space = p.Space
	return p.PolicyRef == ref && p.Reason == other.Reason && p.Description == other.Description &&
		slices.Equal(p.Rules, other.Rules)
}
