package node

import (
	"slices"
	"testing"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

func TestSanctionsSurviveTheirShardsLeader(t *testing.T) {
	t.Parallel()
	const items = 600
	nodes := three(t)
	f := newForum(t, nodes[0])
	texts := spammerTexts(0, items)
	before := f.actions(texts)
	account := domain.NewID(7, time.Now(), 1)
	f.impose(domain.Sanction{Kind: domain.SanctionMute, Author: account, ServerWide: true})
	enforced := func(n *Node) bool {
		active, err := n.readModel.AccountSanctions(t.Context(), account, time.Now())
		return err == nil && len(active) == 1
	}
	waitIdle(t, nodes...)
	for _, n := range nodes {
		if !enforced(n) {
			t.Fatalf("%s does not know the mute", n.name)
		}
	}

	ban := f.banSpammer()
	leader := max(0, slices.IndexFunc(nodes, func(n *Node) bool {
		return n.sys.Shard(moderation.Name, ban.ID.Slot().Shard(n.cfg.Shards)).Local().Leading()
	}))
	closeNode(t, nodes[leader])
	f.Node = nodes[(leader+1)%len(nodes)]
	if r := f.awaitRemoval(ban.ID, domain.ContentRemoved); r.Removed != items {
		t.Errorf("removed %d items, want %d", r.Removed, items)
	}
	if now := f.actions(spammerTexts(0, items+1)); now != "map[reject:601]" || !enforced(f.Node) {
		t.Errorf("verdicts %s; the mute is enforced: %v", now, enforced(f.Node))
	}
	f.undoBan(ban.ID)
	if r := f.awaitRemoval(ban.ID, domain.ContentRestored); r.Restored != items || f.actions(texts) != before {
		t.Errorf("restored %d items, verdicts %s, want %s", r.Restored, f.actions(texts), before)
	}
}
