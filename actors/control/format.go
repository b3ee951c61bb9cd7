package control

import (
	"context"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// raiseFormat upgrades the cluster to the newest format that all members support.
func (s *service) raiseFormat(tx *shard.Tx, c *domain.RaiseFormat) (int, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return 0, domain.Errorf(domain.Forbidden, "Only an operator can upgrade the cluster format.")
	}

	h, err := readClusterHead(tx)
	if err != nil {
		return 0, err
	}

	m, _ := ReadMap(&tx.View)
	if common := m.Common(); common > h.Format {
		h.Format = common
		h.saveNewVersion(tx)
		return common, nil
	}
	if behind := outdatedMembers(&m); len(behind) > 0 {
		return 0, domain.Errorf(domain.Conflict,
			"The cluster remains at format %d because these nodes run a release that does not support a newer "+
				"format: %s.", h.Format,
			strings.Join(behind, ", "))
	}
	return h.Format, nil
}

// raiseToFloor raises an older format to the floor, whatever the members have announced.
func (s *service) raiseToFloor(tx *shard.Tx, _ *domain.RaiseFormat) (struct{}, error) {
	h, err := readClusterHead(tx)
	if err == nil && h.Format < domain.FloorFormat {
		h.Format = domain.FloorFormat
		h.saveNewVersion(tx)
	}
	return struct{}{}, err
}

// outdatedMembers returns the members that block an upgrade to a format that other members support.
func outdatedMembers(m *domain.ClusterMap) (nodes []string) {
	for _, member := range m.Members {
		if member.Formats.Newest <= m.Format {
			nodes = append(nodes, member.Node)
		}
	}
	newer := func(member domain.Member) bool { return member.Formats.Newest > m.Format }
	if !slices.ContainsFunc(m.Members, newer) {
		return nil
	}
	return nodes
}

// RaiseFormat upgrades the cluster to the newest format that all members support, and returns that format. It requires
// an operator.
func (c Client) RaiseFormat(ctx context.Context, cmd domain.RaiseFormat) (int, error) {
	format, _, err := system.Command[int](ctx, c.sys, Name, 0, opRaise, &cmd)
	return format, err
}

// RaiseToFloor raises an older format to [domain.FloorFormat]. A member that runs an older release stops.
func (c Client) RaiseToFloor(ctx context.Context) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opRaiseToFloor, &domain.RaiseFormat{})
	return err
}
