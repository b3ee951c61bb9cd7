package placement

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func (c *cluster) setDisk(node string, disk domain.DiskReport) {
	r := c.reports[node]
	r.Disk = disk
	c.reports[node] = r
}

func TestSlowDiskIsNamed(t *testing.T) {
	const slow = "The disk of node n3 is slow: a sync takes 503ms, compared with 2ms on the fastest node. "
	const advice = " Check the disk, and whether its volume is throttled."
	for want, disk := range map[string]domain.DiskReport{
		slow + "Other nodes lead its shards until it recovers." + advice: {
			Slow:     true,
			Yielding: true,
			Wait:     RecoverAfter,
		},
		slow + "Writes are slow, because too few other nodes can take over." + advice: {Slow: true},
		"The disk of node n3 keeps up again. The node gets its shards back if that lasts for another 12s.": {
			Wait: 12 * time.Second,
		},
	} {
		c := scene(t, "n1 up", "n2 up", "n3 up", "control/0 9: n1* n2 n3")
		c.setDisk("n1", domain.DiskReport{SyncTime: 2100 * time.Microsecond})
		disk.SyncTime = 503100 * time.Microsecond
		c.setDisk("n3", disk)
		assert.Equal(t, "the faults", Status(c.m, c.heard(), time.Hour).Faults, []string{want})
	}
}

func TestPlacementAvoidsANodeThatHasYielded(t *testing.T) {
	yielding := domain.DiskReport{Slow: true, Yielding: true, Wait: RecoverAfter}
	waiting := domain.DiskReport{Wait: time.Second}
	unbalanced := []string{"n1 up", "n2 up", "posts/0 9: n1* n2", "posts/1 9: n1* n2"}
	leading := []string{"n1 up", "n2 up", "n3 up", "control/0 9: n1 n2* n3"}
	needed := []string{"n1 up", "n2 up", "n3 up silent", "control/0 9: n1 n2* n3!"}
	drained := []string{"n1 draining", "n2 up", "posts/0 9: n1* n2"}

	for _, tc := range []struct {
		name  string
		scene []string
		disk  domain.DiskReport
		want  []string
	}{
		{"it gets nothing while it waits", unbalanced, waiting, nil},
		{"it gets its share afterward", unbalanced, domain.DiskReport{}, []string{"transfer leader posts/0 n2"}},
		{"it hands over the control shard", leading, yielding, []string{"transfer leader control/0 n1"}},
		{"a slow disk alone moves nothing", leading, domain.DiskReport{Slow: true}, nil},
		{"it keeps a shard whose election would need its vote", needed, domain.DiskReport{Slow: true, Wait: 1}, nil},
		{"a drained node keeps what it would resign", drained, yielding, nil},
	} {
		c := scene(t, tc.scene...)
		c.m.Replication = 2
		c.setDisk("n2", tc.disk)
		assert.Equal(t, tc.name, c.plan(), tc.want)
	}
}
