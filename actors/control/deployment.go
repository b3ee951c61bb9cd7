package control

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableApplied maps a space's slug, followed by 0, to its []AppliedObject, oldest first.
const tableApplied = 'E'

func appliedKey(space string) shard.Key { return at(tableApplied, []byte(space+"\x00")) }

func deployment(v *shard.View, q *bySlug) (domain.Deployment, error) {
	var head clusterHead
	v.Get(headKey(), &head)

	policies := new(domain.PolicySet)
	if !v.Get(policySetKey(q.Slug), policies) {
		site := ReadSite(v)
		policies = site.Policies(domain.FirstSpace)
	}

	d := domain.Deployment{Cluster: head.Cluster, Space: q.Slug, Policies: policies.Policies, Strikes: policies.Strikes}
	v.Get(appliedKey(q.Slug), &d.Applied)
	return d, nil
}

func (s *service) recordApplied(tx *shard.Tx, c *domain.RecordApplied) (none struct{}, _ error) {
	if err := c.Validate(); err != nil {
		return none, err
	}
	if c.Space != domain.FirstSpace {
		if _, err := s.space(&tx.View, &bySlug{c.Space}); err != nil {
			return none, err
		}
	}

	var all []domain.AppliedObject
	tx.Get(appliedKey(c.Space), &all)
	serial := tx.At().UnixMilli()
	if len(all) > 0 {
		serial = max(serial, all[len(all)-1].Serial+1)
	}

	for _, next := range c.Applied {
		all = slices.DeleteFunc(all, func(old domain.AppliedObject) bool {
			return old.Directory == next.Directory && old.Object == next.Object
		})
		next.Serial = serial
		all = append(all, next)
	}
	tx.Put(appliedKey(c.Space), all[max(len(all)-domain.MaxAppliedObjects, 0):])
	return none, nil
}

// Deployment returns a space's deployment records and policies.
func (c Client) Deployment(ctx context.Context, space string) (domain.Deployment, error) {
	return system.Query[domain.Deployment](ctx, c.sys, Name, 0, opDeployment, &bySlug{space})
}

// RecordApplied stores deployment records.
func (c Client) RecordApplied(ctx context.Context, cmd domain.RecordApplied) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opRecordApplied, &cmd)
	return err
}
