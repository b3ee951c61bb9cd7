package node

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/node/ownership"
)

// ownerFile has the node's place and claims; see package ownership.
const ownerFile = "owner.json"

// takeOverPath is the admin socket's path for [TakeOverHere].
const takeOverPath = "/backup/take-over"

// ownershipTimeout limits the wait for the reports of the other members.
const ownershipTimeout = 2 * time.Second

// newOwnershipGuard returns the guard to which the image service and the backup schedule add their destinations.
func (n *Node) newOwnershipGuard() *ownership.Guard {
	return ownership.New(ownership.Options{
		Cluster: n.record.Cluster,
		File:    dataFile{n, ownerFile},
		Place:   func() ownership.Place { return ownership.PlaceOf(n.cfg.Data) },
		Boot:    ownership.BootID(),
		Peers:   n.ownershipOfPeers,
		Now:     n.opts.Now,
		Log:     n.log,
	})
}

// ownershipOfPeers leaves out the members that are down, are starting, or run an earlier release.
func (n *Node) ownershipOfPeers(ctx context.Context) []ownership.Report {
	if !n.cfg.Clustered() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, ownershipTimeout)
	defer cancel()

	others := slices.DeleteFunc(n.members.Names(), func(node string) bool { return node == n.name })
	reports := make([]ownership.Report, len(others))
	var calls sync.WaitGroup
	for i, node := range others {
		calls.Go(func() { reports[i], _ = call[ownership.Report](ctx, n, node, callOwnership, nothing{}) })
	}
	calls.Wait()
	return slices.DeleteFunc(reports, func(r ownership.Report) bool { return r == ownership.Report{} })
}

func (n *Node) reportOwnership(context.Context, string, nothing) (ownership.Report, error) {
	if !n.ownershipOpen.Load() {
		return ownership.Report{}, domain.Errorf(domain.Unavailable, "This node is starting.")
	}
	return n.ownership.Report(), nil
}

func (n *Node) takeOver(r *http.Request) (any, error) {
	changed, err := n.ownership.TakeOver(r.Context())
	if changed {
		n.log.Warn("images and backups taken over", "via", domain.AuditViaLocal)
		n.health.Wake()
	}
	return changed, err
}

// TakeOverHere calls [ownership.Guard.TakeOver] on the server that runs in dir.
func TakeOverHere(ctx context.Context, dir string) (changed bool, err error) {
	err = callAdminSocket(ctx, dir, http.MethodPost, takeOverPath, nil, &changed)
	return changed, err
}
