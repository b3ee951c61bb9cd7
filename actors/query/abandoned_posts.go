package query

import "ticketing/domain"

// The comments of a merged topic outlive its post, until every post that it was merged into is deleted too. Those posts
// are on different shards, so only the read model can tell when that has happened.

// MergedPostDeleted returns a channel that receives a value after [Projection.AbandonedPosts] may have grown. It is for
// one receiver.
func (p *Projection) MergedPostDeleted() <-chan struct{} { return p.mergedPostDeleted }

func (p *Projection) signalMergedPostDeleted() {
	select {
	case p.mergedPostDeleted <- struct{}{}:
	default:
	}
}

// AbandonedPosts returns the deleted topics whose comments outlived them through a merge, and have no thread left. A
// target that was only removed can be restored, so it still counts as a thread.
func (p *Projection) AbandonedPosts() (abandoned []domain.ID, err error) {
	p.write.Lock() // the channel is signaled before the commit
	defer p.write.Unlock()
	for id := range p.merges.requested {
		post, err := p.post(id)
		if err != nil {
			return nil, domain.Wrap("query.AbandonedPosts", err)
		}
		if post == nil || !post.Deleted || post.StandsForPage() {
			continue
		}
		if kept, err := p.hasMergeTarget(post); err != nil {
			return nil, domain.Wrap("query.AbandonedPosts", err)
		} else if !kept {
			abandoned = append(abandoned, id)
		}
	}
	return abandoned, nil
}

// hasMergeTarget reports whether a post's chain of merges has a post in the same space that is not deleted, or one that
// is not known yet. held: write
func (p *Projection) hasMergeTarget(post *domain.Post) (bool, error) {
	into := p.merges.requested[post.ID].into
	for hops := 0; !into.IsZero() && hops < len(p.merges.requested); hops++ { // bounded for cycles
		target, err := p.post(into)
		if err != nil || target == nil {
			return true, err
		}
		if !target.Deleted {
			return target.Space == post.Space, nil
		}
		into = p.merges.requested[into].into
	}
	return false, nil
}
