package domain

import (
	"fmt"
	"slices"
	"strings"
)

// MaxPolicyVersions is how many policy versions the server, or one space, can save.
const MaxPolicyVersions = 2_000

// A PolicySet is the policies that are in force on the server or in one space, at most [MaxChoices]. A space uses the
// server's set until its operators change something, which gives it a copy of its own.
type PolicySet struct {
	Space    string         `cbor:"1,keyasint,omitempty"` // the space that owns the set
	Policies []Policy       `cbor:"2,keyasint"`
	Strikes  StrikeSettings `cbor:"3,keyasint"`
}

// defaultPolicies is shared, and never modified.
var defaultPolicies = &PolicySet{Policies: stockPolicies(), Strikes: DefaultStrikeSettings()}

// Policies returns the set that is in force in a space. The caller must not modify it.
func (s *Site) Policies(space string) *PolicySet {
	switch own := s.SpacePolicies[space]; {
	case own != nil:
		return own
	case s.PolicySet != nil:
		return s.PolicySet
	case len(s.Reasons) > 0:
		set := defaultPolicies.WithReasons(s.Reasons)
		for i := range set.Policies {
			set.Policies[i].Version = 1
		}
		return set
	}
	return defaultPolicies
}

// Find returns the policy with an ID, or nil.
func (s *PolicySet) Find(id string) *Policy {
	return s.first(func(p *Policy) bool { return p.ID == id })
}

// ForCategory returns the most severe policy in the category of a notice, or none.
func (s *PolicySet) ForCategory(category string) (found PolicyRef) {
	for i := range s.Policies {
		if p := &s.Policies[i]; p.Category == category && p.Severity > found.Severity && category != PolicyCategoryOther {
			found = p.PolicyRef
		}
	}
	return found
}

func (s *PolicySet) first(match func(*Policy) bool) *Policy {
	for i := range s.Policies {
		if match(&s.Policies[i]) {
			return &s.Policies[i]
		}
	}
	return nil
}

// Reasons returns the policies' sentences, in order.
func (s *PolicySet) Reasons() []string {
	reasons := make([]string, len(s.Policies))
	for i := range s.Policies {
		reasons[i] = s.Policies[i].Reason
	}
	return reasons
}

// Cite resolves the policy of a report, a decision or a sanction, and returns the text to store with it.
//
// With an ID, the text is prefixed with the policy's reason unless it starts with it, and an unknown ID is Invalid.
// Without one, the policy is the one whose reason the text starts with, or whose ID is the whole text, or none.
func (s *PolicySet) Cite(id, text string) (PolicyRef, string, error) {
	if id == "" {
		var longest Policy
		if p := s.Find(text); p != nil {
			longest.PolicyRef = p.PolicyRef
		}
		for _, p := range s.Policies {
			if startsWithSentence(text, p.Reason) && len(p.Reason) > len(longest.Reason) {
				longest = p
			}
		}
		return longest.PolicyRef, text, nil
	}

	p := s.Find(id)
	if p == nil {
		return PolicyRef{}, text, InvalidField("policy", "There is no policy with the ID %.64q.", id)
	}
	if !startsWithSentence(text, p.Reason) {
		text = strings.TrimSpace(p.Reason + " " + text)
	}
	return p.PolicyRef, text, nil
}

func startsWithSentence(text, sentence string) bool {
	rest, ok := strings.CutPrefix(text, sentence)
	return ok && (rest == "" || rest[0] == ' ' || rest[0] == '\n')
}

// ForOutcome returns the policy that a rule enforces with an outcome: the one that lists the rule with one of its
// labels, or else has a label as its ID, or else lists the rule. A rule that failed enforces none.
func (s *PolicySet) ForOutcome(o *RuleOutcome) PolicyRef {
	if o == nil || o.Failure != "" {
		return PolicyRef{}
	}

	rule := o.Rule[strings.IndexByte(o.Rule, '/')+1:]
	labels := o.Sure()
	for _, match := range []func(*Policy) bool{
		func(p *Policy) bool {
			return slices.ContainsFunc(labels, func(l string) bool { return slices.Contains(p.Rules, rule+":"+l) })
		},
		func(p *Policy) bool { return slices.Contains(labels, p.ID) },
		func(p *Policy) bool { return slices.Contains(p.Rules, rule) },
	} {
		if p := s.first(match); p != nil {
			return p.PolicyRef
		}
	}
	return PolicyRef{}
}

// WithReasons returns a copy of the set that has exactly the given sentences, which is how [Site.Reasons] changes it.
// A sentence keeps its policy. A new one gets a stock policy if it is a stock sentence, and else an ID derived from it.
// New policies have version 0.
func (s *PolicySet) WithReasons(reasons []string) *PolicySet {
	next := &PolicySet{Space: s.Space, Strikes: s.Strikes}
	for _, reason := range reasons {
		has := func(p *Policy) bool { return p.Reason == reason }
		if p := s.first(has); p != nil {
			next.Policies = append(next.Policies, *p)
			continue
		}
		id := fmt.Sprintf("reason-%010x", Hash64([]byte(reason))>>24)
		p := Policy{
			PolicyRef: PolicyRef{
				ID:       id,
				Name:     reason,
				Weight:   1,
				Severity: PolicyMedium,
				Category: PolicyCategoryOther,
			},
			Reason: reason,
		}
		if stock := defaultPolicies.first(has); stock != nil {
			p = *stock
		}
		for old := s.Find(p.ID); old != nil && slices.Contains(reasons, old.Reason); old = s.Find(p.ID) {
			p.ID += "-2" // the ID belongs to a policy whose sentence was edited, and which stays
		}
		p.Version = 0
		next.Policies = append(next.Policies, p)
	}
	return next
}

// ChangePolicies changes the policies of the server or of a space, on the word of one of its operators.
type ChangePolicies struct {
	Meta  `cbor:"1,keyasint"`
	By    Principal `cbor:"2,keyasint"`
	Space string    `cbor:"3,keyasint,omitempty"`
	// Put adds or replaces a policy. Its Version must be the current one, or 0 for no check; else it is Precondition.
	Put *Policy `cbor:"4,keyasint,omitempty"`
	// Retire takes the policy with this ID out of force. Its versions stay readable.
	Retire  string          `cbor:"5,keyasint,omitempty"`
	Strikes *StrikeSettings `cbor:"6,keyasint,omitempty"`
	// Inherit returns a space to the server's set.
	Inherit bool `cbor:"7,keyasint,omitempty"`
	// Create refuses a Put whose ID is in force, as Invalid.
	Create bool `cbor:"8,keyasint,omitempty"`
	// Replace puts an exported set in place of the current one. Its policies keep their version numbers, unless those
	// are taken.
	Replace *PolicySet `cbor:"9,keyasint,omitempty"`
}

// Apply returns a changed copy of a set, in which a new or edited policy has version 0.
func (c *ChangePolicies) Apply(set *PolicySet) (*PolicySet, error) {
	if c.Replace != nil {
		return c.replace(set)
	}

	next := &PolicySet{Space: c.Space, Policies: slices.Clone(set.Policies), Strikes: set.Strikes}
	if c.Strikes != nil {
		if err := c.Strikes.Validate(); err != nil {
			return nil, err
		}
		next.Strikes = c.Strikes.sorted()
	}
	if c.Retire != "" {
		next.Policies = slices.DeleteFunc(next.Policies, func(p Policy) bool { return p.ID == c.Retire })
		if len(next.Policies) == len(set.Policies) {
			return nil, Errorf(NotFound, "Policy not found.")
		}
		if len(next.Policies) == 0 {
			return nil, Errorf(Conflict, "The last policy cannot be retired. Add another one first.")
		}
	}
	if c.Put == nil {
		return next, nil
	}
	if c.Create && next.Find(c.Put.ID) != nil {
		return nil, InvalidField("id", "A policy with this ID already exists.")
	}
	return next, next.put(*c.Put)
}

func (c *ChangePolicies) replace(set *PolicySet) (*PolicySet, error) {
	next := &PolicySet{Space: c.Space, Strikes: c.Replace.Strikes.sorted()}
	for _, p := range c.Replace.Policies {
		p.Version = 0
		if err := next.put(p); err != nil {
			return nil, err
		}
	}

	for i := range next.Policies {
		if old := set.Find(next.Policies[i].ID); old != nil && old.sameContent(&next.Policies[i]) {
			next.Policies[i] = *old
		}
	}

	if len(next.Policies) == 0 {
		return nil, InvalidField("policies", "There must be at least one policy.")
	}
	return next, next.Strikes.Validate()
}

func (s *PolicySet) put(p Policy) error {
	p.normalize()
	if err := p.Validate(); err != nil {
		return err
	}

	old := s.Find(p.ID)
	expected := p.Version
	p.Version = 0
	switch {
	case expected != 0 && (old == nil || old.Version != expected):
		return Errorf(Precondition, "Someone else has changed this policy since you opened it.")
	case s.first(func(other *Policy) bool { return other.ID != p.ID && other.Reason == p.Reason }) != nil:
		return InvalidField("reason", "Another policy has the same reason.")
	case old == nil && len(s.Policies) >= MaxChoices:
		return Errorf(Conflict, "The limit of %d policies has been reached. Retire one first.", MaxChoices)
	case old == nil:
		s.Policies = append(s.Policies, p)
	case !old.sameContent(&p):
		*old = p
	}
	return nil
}
