package query

import (
	"bytes"
	"maps"
	"slices"

	"ticketing/domain"
)

// A threadResolver works out which merges are in effect. This is the only place that decides what a thread is.
//
//   - A forum topic stays merged whatever happens to its opening post. It is separate while its root is not published.
//   - A page's post has no text of its own, so removing it takes its comments out of the thread. It stays merged when a
//     moderator removes the root, so that the page does not reopen.
//   - A post whose import was undone has no comments left. A chain of merges skips it.
type threadResolver struct {
	posts map[domain.ID]*domain.Post // nil for an unknown post
	next  map[domain.ID]domain.ID
	roots map[domain.ID]domain.ID
}

// resolveThreads returns the thread of every given post, or nil for a post that stands alone. posts must include both
// ends of every merge that into returns.
func resolveThreads(posts map[domain.ID]*domain.Post, into func(domain.ID) domain.ID) map[domain.ID]*domain.Thread {
	r := threadResolver{posts, map[domain.ID]domain.ID{}, map[domain.ID]domain.ID{}}
	threads := make(map[domain.ID]*domain.Thread, len(posts))
	for id, post := range posts {
		threads[id] = nil
		target := posts[into(id)]
		for hops := 0; target != nil && target.ImportUndone && hops < len(posts); hops++ { // bounded for cycles
			target = posts[into(target.ID)]
		}
		if post != nil && target != nil && post.Space == target.Space && (post.Visible() || !post.StandsForPage()) {
			r.next[id] = target.ID
		}
	}

	r.breakCycles()
	for _, id := range slices.SortedFunc(maps.Keys(r.next), compareIDs) {
		root := posts[r.root(id)]
		if root.ID == id {
			continue
		}
		if threads[root.ID] == nil {
			threads[root.ID] = &domain.Thread{
				Root:      root.ID,
				RootState: stateOf(root),
				OpenedAt:  root.AppearedAt(),
				Removed:   !root.Visible(),
			}
		}
		t := threads[root.ID]
		threads[id] = t
		t.Merged = append(t.Merged, id)
		t.Inherited = t.Inherited.Join(inheritance(posts[id], root))
	}
	return threads
}

func compareIDs(a, b domain.ID) int { return bytes.Compare(a[:], b[:]) }

func stateOf(p *domain.Post) domain.ThreadState {
	return domain.ThreadState{PinnedAt: p.PinnedAt, Lock: p.Lock}
}

// inheritance returns the state that a merged post brings into its thread. Moderators often lock a duplicate topic
// before they merge it, which must not close the original. Imports merge without asking, so there every lock holds.
func inheritance(post, root *domain.Post) domain.ThreadState {
	state := stateOf(post)
	if !post.Embedded && !post.ID.Timeless() && !root.Embedded && !root.ID.Timeless() {
		state.Lock = domain.LockNone
	}
	return state
}

// breakCycles ends each cycle at its smallest ID. Concurrent merges on different shards can form one.
func (r *threadResolver) breakCycles() {
	reachedFrom := map[domain.ID]domain.ID{}
	for start := range r.next {
		id := start
		for ; !id.IsZero() && reachedFrom[id].IsZero(); id = r.next[id] {
			reachedFrom[id] = start
		}
		if reachedFrom[id] != start {
			continue
		}
		cycle := []domain.ID{id}
		for other := r.next[id]; other != id; other = r.next[other] {
			cycle = append(cycle, other)
		}
		delete(r.next, slices.MinFunc(cycle, compareIDs))
	}
}

// root follows a chain of merges as far as it is in effect.
func (r *threadResolver) root(id domain.ID) domain.ID {
	if root, known := r.roots[id]; known {
		return root
	}
	r.roots[id] = id
	if next, merged := r.next[id]; merged {
		root := r.posts[r.root(next)]
		if root.Visible() || (root.Removed && !root.Deleted && r.posts[id].StandsForPage()) {
			r.roots[id] = root.ID
		}
	}
	return r.roots[id]
}
