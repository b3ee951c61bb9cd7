package control

import (
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
)

// Bounds of the cache behind [Directory.Moderates].
const (
	roleCacheUsers = 16_000
	roleCacheAge   = 100 * time.Millisecond // between two checks for changes
)

// roleCache holds users' roles in spaces, as this node's replica has them.
type roleCache struct {
	outdated atomic.Bool // this node has changed a membership

	mu      sync.Mutex
	checked time.Time
	mark    uint64
	roles   map[domain.ID]map[string]domain.Roles
}

// refreshRoles empties the cache if a space or a membership has changed. The caller holds d.cache.mu.
func (d *Directory) refreshRoles() {
	c := &d.cache
	if !c.outdated.Swap(false) && time.Since(c.checked) < roleCacheAge {
		return
	}
	c.checked = time.Now()
	if marks, ok := d.localMarks(); ok && marks.Any > c.mark {
		c.mark = marks.Any
		c.roles = nil
	}
}

// Moderates reports whether a user is a moderator or an operator of a space. It never waits for another node and may
// lag, so it is meant for badges and not for access control.
func (d *Directory) Moderates(space string, user domain.ID) bool {
	c := &d.cache
	c.mu.Lock()
	defer c.mu.Unlock()
	d.refreshRoles()
	roles, ok := c.roles[user]
	if !ok {
		if roles, ok = queryLocal[map[string]domain.Roles](d, opRolesOf, &byUser{user}); !ok {
			return false
		}
		if c.roles == nil || len(c.roles) >= roleCacheUsers {
			c.roles = map[domain.ID]map[string]domain.Roles{}
		}
		c.roles[user] = roles
	}
	return roles[space].Moderates()
}

// RolesVersion increases whenever a result of [Directory.Moderates] may have changed.
func (d *Directory) RolesVersion() uint64 {
	d.cache.mu.Lock()
	defer d.cache.mu.Unlock()
	d.refreshRoles()
	return d.cache.mark
}
