package node

import (
	"context"
	"sync/atomic"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// site is what operators say about their site, as this node knows it.
type site struct {
	control control.Client
	known   atomic.Pointer[domain.Site] // nil: nothing yet
}

var _ domain.SiteService = (*site)(nil)

// Site implements domain.SiteService.
func (s *site) Site() *domain.Site {
	if known := s.known.Load(); known != nil {
		return known
	}
	return &domain.Site{}
}

// ChangeSite implements domain.SiteService. Whoever changes it sees that at once on this node.
func (s *site) ChangeSite(ctx context.Context, c domain.ChangeSite) (domain.Site, error) {
	changed, err := s.control.ChangeSite(ctx, c)
	if err == nil {
		s.take(&changed)
	}
	return changed, err
}

// take makes it what this node knows, unless that is newer.
func (s *site) take(next *domain.Site) {
	for {
		known := s.known.Load()
		if known != nil && known.Moved >= next.Moved || s.known.CompareAndSwap(known, next) {
			return
		}
	}
}

// readSite takes over what this node's replica of control has.
func (n *Node) readSite() {
	a := n.sys.Shard(control.Name, 0).Local()
	if a == nil {
		return
	}
	var next domain.Site
	err := a.Read(func(v *shard.View) error {
		next = control.ReadSite(v)
		return nil
	})
	if err != nil {
		n.log.Error("failed to read site settings", "error", err)
		return
	}
	n.site.take(&next)
}
