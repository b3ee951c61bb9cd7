package query

import (
	"errors"

	"ticketing/domain"
)

// unreadScanPages limits how many full pages of the topic list one request searches for unread topics.
const unreadScanPages = 100

// listUnreadTopics lists the topics that are new or have unread comments, by latest activity.
func (p *Projection) listUnreadTopics(s domain.Scope, pg domain.Page) (domain.TopicPage, error) {
	if s.Viewer.IsZero() {
		return domain.TopicPage{}, nil
	}
	unread, err := p.newUnreadCounter(s.Viewer)
	if err != nil {
		return domain.TopicPage{}, err
	}
	found, err := unread.findTopics(s, pg)
	if err := errors.Join(err, unread.close()); err != nil {
		return domain.TopicPage{}, err
	}

	topics, err := p.readTopics(s.Viewer, found.places, found.viewers)
	return domain.TopicPage{Topics: topics, Next: found.next}, err
}

func (u *unreadCounter) findTopics(s domain.Scope, pg domain.Page) (foundTopics, error) {
	found := foundTopics{viewers: map[domain.ID]domain.Viewer{}}
	oldest := u.oldestMarker()
	limit := u.p.pager(pg).limit
	pg.Limit = domain.MaxLimit

	for range unreadScanPages {
		page, err := u.p.findTopics(s, pg)
		if err != nil {
			return found, err
		}
		for _, at := range page.places {
			unread, err := u.hasUnread(page.viewers[at.id], at)
			switch {
			case err != nil || at.ms <= oldest:
				return found, err
			case unread && len(found.places) == limit:
				found.next = formatAfter(listActiveTopics, found.places[limit-1])
				return found, nil
			case unread:
				found.places = append(found.places, at)
				found.viewers[at.id] = page.viewers[at.id]
			}
		}
		pg.After = page.next
		if pg.After == "" {
			break
		}
	}

	found.next = pg.After
	return found, nil
}

// oldestMarker returns the time up to which every topic is read, in ms.
func (u *unreadCounter) oldestMarker() int64 {
	oldest := u.unopened
	for ok := u.markers.First(); ok; ok = u.markers.Next() {
		if v := u.markers.Value(); len(v) >= 8 && readMS(v) > u.all {
			oldest = min(oldest, readMS(v))
		}
	}
	return oldest
}

// hasUnread takes the place of a topic's latest activity. It reads the post only if the marker leaves a doubt.
func (u *unreadCounter) hasUnread(v domain.Viewer, active place) (bool, error) {
	if active.ms <= u.marker(active.id).upTo && len(u.p.MergedFrom(active.id)) == 0 {
		return false, nil
	}
	post, found, err := u.p.feedPost(v, active.id)
	return found && u.stateOf(&post).UnreadState != domain.UnreadState{}, err
}
