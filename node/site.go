package node

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"sync/atomic"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// site is this node's cache of the site settings.
type site struct {
	settingsLease
	control control.Client
	known   atomic.Pointer[domain.Site] // nil until the first load
}

var _ domain.SiteService = (*site)(nil)

// Site implements domain.SiteService.
func (s *site) Site() *domain.Site {
	if known := s.known.Load(); known != nil {
		return known
	}
	return &domain.Site{}
}

// isolated reports whether this node knows no leader that could send it newer content.
func (n *Node) isolated() bool {
	for _, service := range projected {
		for _, sh := range n.sys.Shards(service) {
			if sh.Leader() != "" {
				return false
			}
		}
	}
	return true
}

// ChangeSite implements domain.SiteService. The change is visible on this node at once.
func (s *site) ChangeSite(ctx context.Context, c domain.ChangeSite) (domain.Site, error) {
	changed, err := s.control.ChangeSite(ctx, c)
	if err == nil {
		s.take(changed, nil)
	}
	return changed, err
}

// ChangePolicies implements domain.SiteService. The change is visible on this node at once.
func (s *site) ChangePolicies(ctx context.Context, c domain.ChangePolicies) (*domain.PolicySet, error) {
	changed, err := s.control.ChangePolicies(ctx, c)
	if err != nil {
		return nil, err
	}
	s.take(changed.Site, map[string]*domain.PolicySet{c.Space: changed.Own})
	return cmp.Or(changed.Own, changed.Site.Policies(domain.FirstSpace)), nil
}

// PolicyVersions implements domain.SiteService.
func (s *site) PolicyVersions(ctx context.Context, space, id string) ([]domain.Policy, error) {
	return s.control.PolicyVersions(ctx, space, id)
}

// take caches the result of a command, unless this node has that version already. A result lacks the spaces' policies,
// so those that are cached stay, except for the changed ones.
func (s *site) take(next domain.Site, changed map[string]*domain.PolicySet) {
	for {
		known := s.known.Load()
		next.SpacePolicies = map[string]*domain.PolicySet{}
		if known != nil {
			maps.Copy(next.SpacePolicies, known.SpacePolicies)
		}
		maps.Copy(next.SpacePolicies, changed)
		if (known != nil && known.Moved >= next.Moved) || s.known.CompareAndSwap(known, &next) {
			return
		}
	}
}

// load caches what the local replica has. It replaces a command's result of the same version, which may lack a change
// to another space's policies.
func (s *site) load(next *domain.Site) {
	for {
		known := s.known.Load()
		if (known != nil && known.Moved > next.Moved) || s.known.CompareAndSwap(known, next) {
			return
		}
	}
}

// readSite is loadSite for callers that try again later.
func (n *Node) readSite() {
	if err := n.loadSite(); err != nil && !errors.Is(err, shard.ErrNoLog) {
		n.log.Error("failed to read site settings", "error", err)
	}
}

// loadSite reloads the site settings from the local control replica.
func (n *Node) loadSite() error {
	a := n.sys.Shard(control.Name, 0).Local()
	if a == nil {
		return shard.ErrNoLog
	}

	var next domain.Site
	err := a.Read(func(v *shard.View) error {
		next = control.ReadSite(v)
		next.SpacePolicies = control.ReadSpacePolicies(v)
		return nil
	})
	if err != nil {
		return err
	}
	n.site.load(&next)
	return nil
}

// sitePatience is how long a starting node waits for current settings.
const sitePatience = 3 * time.Second

// awaitSite waits until the settings are confirmed, so that an ordinary restart refuses no visitor.
func (n *Node) awaitSite(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, min(sitePatience, n.opts.patience))
	defer cancel()

	if retryUntil(ctx, n.site.valid) != nil {
		n.log.Warn("starting before a majority of the cluster has confirmed the site settings")
	}
}
