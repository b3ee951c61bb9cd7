package control

import (
	"context"
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Tables of moderation policies. The server's current set is part of the site's record.
const (
	tablePolicySet     = 'O' // slug → PolicySet
	tablePolicyVersion = 'Q' // slug, 0, policy ID, 0, version(4) → Policy
)

func policyHandlers() []shard.Handler {
	return []shard.Handler{shard.Command(opChangePolicies, changePolicies), shard.Query(opPolicyVersions, policyVersions)}
}

func policySetKey(slug string) shard.Key { return at(tablePolicySet, []byte(slug)) }

func policyHistoryKey(slug, id string) shard.Key {
	return at(tablePolicyVersion, []byte(slug+"\x00"+id+"\x00"))
}

func policyVersionKey(p *domain.Policy) shard.Key {
	return binary.BigEndian.AppendUint32(policyHistoryKey(p.Space, p.ID), p.Version)
}

// ReadSpacePolicies returns the policy sets of the spaces that have their own, by slug.
func ReadSpacePolicies(v *shard.View) map[string]*domain.PolicySet {
	sets := map[string]*domain.PolicySet{}
	v.Scan(at(tablePolicySet), func(_ shard.Key, decode func(any)) bool {
		set := new(domain.PolicySet)
		decode(set)
		sets[set.Space] = set
		return true
	})
	return sets
}

// ChangedPolicies is the result of a [domain.ChangePolicies].
type ChangedPolicies struct {
	Site domain.Site       `cbor:"1,keyasint"`
	Own  *domain.PolicySet `cbor:"2,keyasint,omitempty"` // the space's set; nil if it uses the server's
}

// changePolicies raises the site's version for a space's change too, because that makes every node reload the sets.
func changePolicies(tx *shard.Tx, c *domain.ChangePolicies) (out ChangedPolicies, err error) {
	if !c.By.Operates(c.Space) {
		return out, domain.Errorf(domain.Forbidden, "Only an operator can change policies.")
	}

	out.Site = ReadSite(&tx.View)
	if c.Space == domain.FirstSpace {
		err = changeServerPolicies(tx, c, &out.Site)
	} else {
		out.Own, err = changeSpacePolicies(tx, c, &out.Site)
	}
	if err != nil {
		return out, err
	}

	out.Site.Moved++
	tx.Put(at(tableSite), &out.Site)
	tx.Emit(&domain.SiteChanged{Version: out.Site.Moved})
	return out, nil
}

func changeServerPolicies(tx *shard.Tx, c *domain.ChangePolicies, site *domain.Site) error {
	if c.Inherit {
		return domain.InvalidField("space", "Name the space that is to use the server's policies.")
	}
	before := site.Policies(domain.FirstSpace)
	after, err := c.Apply(before)
	if err != nil {
		return err
	}
	site.PolicySet = after
	site.Reasons = after.Reasons()
	return savePolicyVersions(tx, before, after, c.Replace)
}

func changeSpacePolicies(tx *shard.Tx, c *domain.ChangePolicies, site *domain.Site) (*domain.PolicySet, error) {
	if !tx.Has(at(tableSpace, []byte(c.Space))) {
		return nil, domain.Errorf(domain.NotFound, "Space not found.")
	}
	if c.Inherit {
		tx.Delete(policySetKey(c.Space))
		return nil, nil
	}

	before := new(domain.PolicySet)
	if !tx.Get(policySetKey(c.Space), before) {
		before = site.Policies(domain.FirstSpace)
	}
	after, err := c.Apply(before)
	if err == nil {
		err = savePolicyVersions(tx, before, after, c.Replace)
	}
	if err != nil {
		return nil, err
	}

	tx.Put(policySetKey(c.Space), after)
	return after, nil
}

// applyReasons makes the server's policies follow a change of [domain.Site.Reasons].
func applyReasons(tx *shard.Tx, before *domain.PolicySet, site *domain.Site) error {
	if slices.Equal(before.Reasons(), site.Choices()) {
		return nil
	}
	site.PolicySet = before.WithReasons(site.Choices())
	return savePolicyVersions(tx, before, site.PolicySet, nil)
}

// savePolicyVersions numbers and stores the policies of after that have version 0. It first stores those of before that
// were never edited, and so exist only in the binary or in the site's reasons. If after comes from an export, its
// policies get at least the exported numbers, which imported decisions cite.
func savePolicyVersions(tx *shard.Tx, before, after, exported *domain.PolicySet) error {
	for i := range before.Policies {
		if p := &before.Policies[i]; !tx.Has(policyVersionKey(p)) {
			tx.Put(policyVersionKey(p), p)
		}
	}

	for i := range after.Policies {
		p := &after.Policies[i]
		if p.Version != 0 {
			continue
		}
		if n, _ := scanVersionKeys(tx, at(tablePolicyVersion, []byte(after.Space+"\x00"))); n >= domain.MaxPolicyVersions {
			return domain.Errorf(domain.Conflict, "The limit of %d policy versions has been reached.", n)
		}
		_, last := scanVersionKeys(tx, policyHistoryKey(after.Space, p.ID))
		if inherited := before.Find(p.ID); inherited != nil {
			last = max(last, inherited.Version)
		}
		p.Space = after.Space
		p.Version = last + 1
		p.Since = tx.At()
		if exported != nil {
			p.Version = max(p.Version, min(exported.Find(p.ID).Version, domain.MaxPolicyVersions))
		}
		tx.Put(policyVersionKey(p), p)
	}
	return nil
}

// scanVersionKeys counts the versions under a prefix, and returns the number of the last one.
func scanVersionKeys(tx *shard.Tx, prefix shard.Key) (count int, last uint32) {
	tx.Scan(prefix, func(k shard.Key, _ func(any)) bool {
		count++
		last = binary.BigEndian.Uint32(k[len(k)-4:])
		return true
	})
	return count, last
}

// dropPolicies deletes the policy set of a deleted space. [Client.EraseSpace] erases its versions.
func dropPolicies(tx *shard.Tx, slug string) {
	if tx.Has(policySetKey(slug)) {
		tx.Delete(policySetKey(slug))
		site := ReadSite(&tx.View)
		site.Moved++
		tx.Put(at(tableSite), &site)
		tx.Emit(&domain.SiteChanged{Version: site.Moved})
	}
}

type whichPolicy struct {
	Space string `cbor:"1,keyasint,omitempty"`
	ID    string `cbor:"2,keyasint"`
}

func policyVersions(v *shard.View, q *whichPolicy) (all []domain.Policy, err error) {
	v.Scan(policyHistoryKey(q.Space, q.ID), func(_ shard.Key, decode func(any)) bool {
		var p domain.Policy
		decode(&p)
		all = append(all, p)
		return true
	})
	if len(all) == 0 && q.Space == domain.FirstSpace {
		site := ReadSite(v)
		if p := site.Policies(q.Space).Find(q.ID); p != nil {
			all = append(all, *p)
		}
	}
	slices.Reverse(all)
	return all, nil
}

// ChangePolicies changes the policies of the server or of a space.
func (c Client) ChangePolicies(ctx context.Context, cmd domain.ChangePolicies) (ChangedPolicies, error) {
	out, _, err := system.Command[ChangedPolicies](ctx, c.sys, Name, 0, opChangePolicies, &cmd)
	return out, domain.Wrap("control.ChangePolicies", err)
}

// PolicyVersions returns the versions of a policy that the server or a space has written, newest first.
func (c Client) PolicyVersions(ctx context.Context, space, id string) ([]domain.Policy, error) {
	return system.Query[[]domain.Policy](ctx, c.sys, Name, 0, opPolicyVersions, &whichPolicy{space, id})
}
