package node

import (
	"slices"
	"testing"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

func TestQualitySamplesSurviveFailover(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	f := newRaidedForum(t, nodes[0])
	f.sampleComments(0)
	eventually(t, "every node has the rates", func() bool {
		return !slices.ContainsFunc(nodes, func(n *Node) bool { return n.site.Site().Quality == nil })
	})
	f.sampleComments(6)
	reviewed := f.openSamples()[0].ID
	f.check(f.reviewSample(reviewed))

	victim := -1
	eventually(t, "the sample's shard has a leader", func() bool {
		victim = slices.IndexFunc(nodes, func(n *Node) bool {
			a := n.sys.Shard(moderation.Name, reviewed.Slot().Shard(n.cfg.Shards)).Local()
			return a != nil && a.Leading()
		})
		return victim >= 0
	})
	closeNode(t, nodes[victim])
	survivor := nodes[(victim+1)%len(nodes)].moderation
	eventually(t, "the review and the other samples are there", func() bool {
		q := domain.QualityQuery{Reviewer: f.moderator.ID, At: time.Now()}
		page, _ := survivor.QualitySamples(t.Context(), q, domain.Page{Limit: 1})
		sample, _ := survivor.QualitySample(t.Context(), q, reviewed)
		return page.Open == 5 && sample.Result != nil
	})
}
