package rulesync

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/plugins/rules"
)

// A Kind is a kind of object.
type Kind string

// The kinds, with the type of their value.
const (
	Rule      Kind = "rule"      // settings
	Condition Kind = "condition" // conditions.Rule
	List      Kind = "list"      // namedList
	Policy    Kind = "policy"    // client.NewPolicy
	Strikes   Kind = "strikes"   // domain.StrikeSettings
	Inherited Kind = "inherited" // inherited; only in a space
	Order     Kind = "order"     // sequence; the order of the conditions
)

// A Key identifies an object.
type Key struct {
	Kind Kind   `json:"kind"`
	Name string `json:"name,omitempty"`
}

func (k Key) String() string { return strings.TrimSuffix(string(k.Kind)+" "+k.Name, " ") }

func (k Key) compare(other Key) int { return cmp.Compare(k.String(), other.String()) }

// conditionsKey is the rule that runs the conditions. Its object has only the settings that they share.
func conditionsKey() Key { return Key{Rule, domain.ConditionsRule} }

// permanent reports whether the server always has the object, so that it cannot be pruned.
func (k Key) permanent() bool {
	return k.Kind == Strikes || k.Kind == Inherited || k == conditionsKey()
}

// objects holds values in a normal form, in which a file equals what the server makes of it.
type objects map[Key]any

// fingerprint hashes a value, regardless of the order of its JSON members. It is empty for nil.
func fingerprint(value any) string {
	if value == nil {
		return ""
	}
	if record, ok := value.(orderRecord); ok {
		return string(record)
	}

	var sorted any
	d := json.NewDecoder(bytes.NewReader(encode(value)))
	d.UseNumber()
	_ = d.Decode(&sorted) // it was just encoded
	digest := domain.DigestOf(encode(sorted))
	return hex.EncodeToString(digest[:16])
}

// encode returns compact JSON without HTML escapes.
func encode(value any) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(value) // all values were decoded from JSON
	return bytes.TrimSpace(b.Bytes())
}

// builtIn is the version of a rule that runs a module of the server's own, and so follows the server's upgrades.
const builtIn = "built-in"

// settings is the content of settings/NAME.json.
type settings struct {
	// Enabled is false or nil. Of the rules that are off, only the conditions rule has an object.
	Enabled       *bool                `json:"enabled,omitempty"`
	Version       string               `json:"version,omitempty"` // builtIn, or a digest
	OnFailure     domain.FailurePolicy `json:"onFailure,omitzero"`
	Scope         []domain.ItemKind    `json:"scope,omitempty"`
	Limits        domain.RuleLimits    `json:"limits,omitzero"`
	Signed        bool                 `json:"signed,omitzero"`
	BeforeSending bool                 `json:"beforeSending,omitzero"`
	Config        json.RawMessage      `json:"config,omitempty"`
}

func (s settings) off() bool { return s.Enabled != nil && !*s.Enabled }

// normalized leaves out what the server adds: a built-in rule's default limits, and the versions of named lists.
func (s settings) normalized(name string) settings {
	if !s.off() {
		s.Enabled = nil
	}
	if s.Version == builtIn && s.Limits == bundled(name).Limits {
		s.Limits = domain.RuleLimits{}
	}
	if name == domain.ConditionsRule || len(ruleconfig.SetRefs(s.Config)) > 0 {
		s.Config = ruleconfig.WithPins(s.Config, nil)
	}
	s.Scope = slices.Compact(slices.Sorted(slices.Values(s.Scope)))
	return s
}

// bundled returns one of this binary's built-in rules, or the zero value.
func bundled(name string) rules.Rule {
	for _, r := range rules.Builtin() {
		if r.Name == name {
			return r
		}
	}
	return rules.Rule{}
}

// normalizedCondition gives a rule of the builder its normal form, in which bodyOnly appears only if it is false and
// makes a difference.
func normalizedCondition(r conditions.Rule, readsBody bool) conditions.Rule {
	r.Action = cmp.Or(r.Action, conditions.Hold)
	r.Expires = r.Expires.UTC()
	r.BodyOnly = nil
	if !readsBody && r.DependsOnBody() {
		r.BodyOnly = new(false)
	}
	return r
}

// storedCondition is the inverse of normalizedCondition.
func storedCondition(r conditions.Rule) conditions.Rule {
	if r.BodyOnly == nil && r.DependsOnBody() {
		r.BodyOnly = new(true)
	}
	return r
}

func policyValue(p *domain.Policy) client.NewPolicy {
	return client.NewPolicy{
		Name:        p.Name,
		Reason:      p.Reason,
		Description: p.Description,
		Weight:      new(p.Weight),
		Severity:    p.Severity,
		Category:    p.Category,
		Law:         p.Law,
		Rules:       p.Rules,
	}
}

func policyObjects(policies []domain.Policy, strikes domain.StrikeSettings) objects {
	all := objects{Key{Kind: Strikes}: strikes}
	for _, p := range policies {
		all[Key{Policy, p.ID}] = policyValue(&p)
	}
	return all
}

// putPolicy returns the command that saves a policy's value.
func putPolicy(id string, p client.NewPolicy) *domain.ChangePolicies {
	return &domain.ChangePolicies{Put: new(p.Policy(id))}
}

// defaults returns the objects that a server has before anybody changes them.
func defaults() objects {
	stock := new(domain.Site).Policies(domain.FirstSpace)
	all := policyObjects(stock.Policies, stock.Strikes)
	all[inheritedKey()] = inheritedOf(nil)
	for _, r := range rules.Builtin() {
		if r.Active || r.Name == domain.ConditionsRule {
			all[Key{Rule, r.Name}] = settings{Version: builtIn, Config: r.Config}
		}
	}
	return all
}
