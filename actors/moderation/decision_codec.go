package moderation

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// tableVersions is a dictionary that every shard keeps forever for its decisions: slot 0, hash(16) → []ruleVersion.
const tableVersions = 'B'

// A ruleVersion is the part of an outcome that identifies what ran. Many items share it until the rules change.
type ruleVersion struct {
	Rule    string             `cbor:"1,keyasint"`
	Version string             `cbor:"2,keyasint,omitempty"`
	Digest  domain.Digest      `cbor:"3,keyasint"`
	Config  domain.Digest      `cbor:"4,keyasint,omitzero"`
	Limits  *domain.RuleLimits `cbor:"5,keyasint,omitempty"`
}

// takeVersion removes the version from an outcome, and returns it.
func takeVersion(o *domain.RuleOutcome) ruleVersion {
	v := ruleVersion{o.Rule, o.Version, o.Digest, o.Config, o.Limits}
	new(ruleVersion).restore(o)
	return v
}

func (v *ruleVersion) restore(o *domain.RuleOutcome) {
	o.Rule = v.Rule
	o.Version = v.Version
	o.Digest = v.Digest
	o.Config = v.Config
	o.Limits = v.Limits
}

// sameVersion compares the limits by value.
func sameVersion(a, b ruleVersion) bool {
	if a.Limits != nil && b.Limits != nil && *a.Limits == *b.Limits {
		a.Limits = b.Limits
	}
	return a == b
}

func versionsKey(hash [16]byte) shard.Key { return shard.KeyAt(tableVersions, 0, hash[:]) }

// loadVersions returns the versions of a decision that has the given number of outcomes.
func loadVersions(v *shard.View, hash [16]byte, outcomes int) (versions []ruleVersion, err error) {
	v.Get(versionsKey(hash), &versions)
	if len(versions) != outcomes {
		return nil, fmt.Errorf("the list of rule versions %x has %d entries, expected %d", hash, len(versions), outcomes)
	}
	return versions, nil
}

// decisionCodec stores a decision with a reference to its rules' versions. The reference is a hash and not the
// generation, because the versions also depend on the item's kind and space, on canaries and on fallbacks, and because
// shards must agree on it when a restore merges them. The fields are reused buffers.
type decisionCodec struct {
	stored   domain.Decision
	versions []ruleVersion
	hashed   []ruleVersion // the last list that was hashed
	hash     [16]byte
}

// Compact implements shard.Codec.
func (c *decisionCodec) Compact(tx *shard.Tx, value any) any {
	d, ok := value.(*domain.Decision)
	if !ok || len(d.Rules) == 0 {
		return value
	}

	outcomes := append(c.stored.Rules[:0], d.Rules...)
	c.versions = c.versions[:0]
	for i := range outcomes {
		c.versions = append(c.versions, takeVersion(&outcomes[i]))
	}

	c.stored = *d
	c.stored.Rules = outcomes
	c.stored.Versions = c.hashVersions()
	if key := versionsKey(c.stored.Versions); !tx.Has(key) {
		tx.Put(key, &c.versions)
	}
	return &c.stored
}

// hashVersions returns the hash of c.versions, which usually equal those of the previous decision.
func (c *decisionCodec) hashVersions() [16]byte {
	if slices.EqualFunc(c.versions, c.hashed, sameVersion) {
		return c.hash
	}

	sum := sha256.Sum256(wire.Marshal(&c.versions))
	c.hash = [16]byte(sum[:])
	c.hashed = append(c.hashed[:0], c.versions...)
	for i, v := range c.hashed {
		if v.Limits != nil { // the caller may change them behind the pointer
			limits := *v.Limits
			c.hashed[i].Limits = &limits
		}
	}
	return c.hash
}

// Expand implements shard.Codec.
func (*decisionCodec) Expand(v *shard.View, value any) error {
	d, ok := value.(*domain.Decision)
	if !ok || d.Versions == [16]byte{} {
		return nil
	}
	versions, err := loadVersions(v, d.Versions, len(d.Rules))
	for i := range versions {
		versions[i].restore(&d.Rules[i])
	}
	d.Versions = [16]byte{}
	return err
}

// moderatedEvent returns the event of an automatic decision. It carries only the outcomes that found something, without
// versions and costs: no consumer needs more, and the stored decision has the rest.
func moderatedEvent(d *domain.Decision) *domain.Moderated {
	e := &domain.Moderated{Decision: *d}

	e.Decision.Rules = nil
	for _, o := range d.Rules {
		if o.Action >= domain.ActionFlag || o.Review || o.Exempt || o.Failure != "" || o.Effects != nil ||
			len(o.Labels)+len(o.Matches)+len(o.Exempts) > 0 {
			o.Rule = takeVersion(&o).Rule
			o.Fuel = 0
			o.Micros = 0
			o.Meter = 0
			o.Words = 0
			e.Decision.Rules = append(e.Decision.Rules, o)
		}
	}
	return e
}
