package embed

import (
	"slices"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/pageurl"
)

const (
	maxAcceptedVisits = 2_000
	maxRefusedVisits  = 100 // anyone can cause these, so they never displace accepted ones
)

// A visit is the latest request of the widget from one origin for one space.
type visit struct {
	visitKey
	At      time.Time
	Problem string // empty if the request succeeded
}

type visitKey struct{ Space, Origin string }

// visitLog remembers the widget's latest requests to this node, for the setup page. It is safe for concurrent use.
type visitLog struct {
	mu                sync.Mutex
	accepted, refused map[visitKey]visit
}

// record ignores errors that say nothing about the setup, such as an expired token.
func (l *visitLog) record(c *edge.Call, err error) {
	v := visit{visitKey: visitKey{string(c.QueryArgs().Peek("space")), foreignOrigin(c)}, At: c.At}
	if v.Space == edge.FirstSpaceName {
		v.Space = domain.FirstSpace
	}
	switch kind := domain.KindOf(err); {
	case v.Origin == "":
	case err == nil:
		l.put(v)
	case kind == domain.Forbidden, kind == domain.Invalid, kind == domain.NotFound && c.Space == nil:
		named := domain.Space{Slug: v.Space, Name: "any"}
		if site, _ := pageurl.Parse(v.Origin); site.Origin == v.Origin && (v.Space == "" || named.Validate() == nil) {
			v.Problem = problemOf(err)
			l.put(v)
		}
	}
}

func problemOf(err error) string {
	switch domain.KindOf(err) {
	case domain.Forbidden:
		return "This address is not allowed to show those comments."
	case domain.NotFound:
		return "That site does not exist, or it is private and the reader is not a member."
	}
	return edge.Sentence(err)
}

func (l *visitLog) put(v visit) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.accepted == nil {
		l.accepted = map[visitKey]visit{}
		l.refused = map[visitKey]visit{}
	}
	visits := l.refused
	limit := maxRefusedVisits
	if v.Problem == "" {
		visits = l.accepted
		limit = maxAcceptedVisits
		delete(l.refused, v.visitKey)
	}
	if _, known := visits[v.visitKey]; !known && len(visits) >= limit {
		for key := range visits { // evicts a random entry
			delete(visits, key)
			break
		}
	}
	visits[v.visitKey] = v
}

// lastAccepted returns the zero time if there was no such request.
func (l *visitLog) lastAccepted(space, origin string) time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.accepted[visitKey{space, origin}].At
}

// refusals returns the latest refused requests that name a space or come from one of its sites.
func (l *visitLog) refusals(space string, settings domain.EmbedSettings) (found []visit) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for key, v := range l.refused {
		if key.Space == space || settings.Allows(key.Origin) {
			found = append(found, v)
		}
	}
	slices.SortFunc(found, func(a, b visit) int { return b.At.Compare(a.At) })
	return found[:min(len(found), 10)]
}
