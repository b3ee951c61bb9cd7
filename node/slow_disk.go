package node

// compareDisks compares this node's disk with those of its peers, once per probe round. It tells the control leader,
// the log and the clients of event streams about a change, and reports whether the disk needs a probe.
func (n *Node) compareDisks() (probe bool) {
	before := n.links.DiskReport()
	probe = n.links.DecideDisk(n.store.SampleSyncTime())
	now := n.links.DiskReport()

	switch {
	case now.Yielding && !before.Yielding:
		n.log.Warn("disk is slow; this node gives up its shards", "sync", now.SyncTime.String())
		n.triggerReport()
		if n.healthStarted.Load() {
			n.gateway.Dismiss()
		}
	case now.Slow && !before.Slow:
		n.log.Warn("disk is slow, and too few other nodes can take over", "sync", now.SyncTime.String())
	case before.Slow && !now.Slow:
		n.log.Info("disk keeps up again", "sync", now.SyncTime.String(), "wait", now.Wait.String())
	}
	return probe
}
