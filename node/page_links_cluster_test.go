package node

import (
	"slices"
	"sync"
	"testing"
	"time"

	"ticketing/actors/posts"
	"ticketing/domain"
)

// Readers send the first comment for a page while the leader of the page's shard stops. Each retry proposes a new
// thread, as a new HTTP request does.
func TestOneThreadPerPageDuringFailover(t *testing.T) {
	t.Parallel()
	nodes, name := three(t), domain.PageName{Address: "blog.example/hello"}
	var leader int
	eventually(t, "the page's shard has a leader", func() bool {
		leader = slices.IndexFunc(nodes[:], func(n *Node) bool {
			a := n.sys.Shard(posts.Name, name.ID().Slot().Shard(n.cfg.Shards)).Local()
			return a != nil && a.Leading()
		})
		return leader >= 0
	})
	threads, proposed := make([]domain.ID, 12), make([][]domain.ID, 12)
	var readers sync.WaitGroup
	for i := range threads {
		readers.Go(func() {
			for threads[i].IsZero() && t.Context().Err() == nil {
				post := domain.CreatePost{Title: "Hello", Body: "Text", Author: domain.Author{ID: name.ID()},
					ID: domain.NewID(name.ID().Slot(), time.Now(), uint64(len(proposed[i])<<8|i))}
				proposed[i] = append(proposed[i], post.ID)
				link, _, err := nodes[(leader+1+i%2)%3].Services().PageLinks.LinkPage(t.Context(),
					domain.LinkPage{Link: domain.PageLink{Name: name, Thread: post.ID}, Create: &post})
				if threads[i] = link.Thread; err != nil && domain.KindOf(err) != domain.Unavailable {
					t.Error(err)
					return
				}
			}
		})
	}
	closeNode(t, nodes[leader])
	readers.Wait()
	var created []domain.ID
	for _, id := range slices.Concat(proposed...) {
		eventually(t, "the shard answers", func() bool {
			_, err := nodes[(leader+1)%3].Services().Posts.Post(t.Context(), id)
			if err == nil {
				created = append(created, id)
			}
			return domain.KindOf(err) != domain.Unavailable
		})
	}
	if got := slices.Compact(threads); len(created) != 1 || !slices.Equal(got, created) {
		t.Errorf("readers got the threads %v, and these exist: %v", got, created)
	}
}
