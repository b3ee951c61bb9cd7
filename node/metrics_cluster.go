package node

import (
	"context"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"ticketing/domain"
)

// Cluster-wide metrics are reported only by the control leader, so that nothing is counted twice. If no node reports
// them, the control service has no leader.
var (
	build  = prometheus.NewDesc("ticketing_build_info", "Always 1, labeled with the version of the binary.", []string{"version"}, nil)
	served = prometheus.NewDesc("ticketing_certificate_expires_seconds", "Expiration time of a public TLS "+
		"certificate, as a Unix timestamp.", []string{"name"}, nil)
	freeBytes = prometheus.NewDesc("ticketing_store_free_bytes", "Free space on the disk of the data directory, in bytes.", nil, nil)
	nodeCount = prometheus.NewDesc("ticketing_cluster_nodes", "Number of cluster nodes, by reachability. Reported by "+
		"the control leader.", []string{"alive"}, nil)
	leaderless = prometheus.NewDesc("ticketing_cluster_shards_leaderless", "Number of shards that have no leader and "+
		"cannot accept writes. Reported by the control leader.", nil, nil)
	lacking = prometheus.NewDesc("ticketing_cluster_shards_short",
		"Number of shards with fewer running voters than required. Reported by the control leader.", nil, nil)
	clockAhead = prometheus.NewDesc("ticketing_cluster_clock_ahead_seconds", "Offset of a node's clock from the "+
		"majority of nodes; positive if ahead. Reported by the control leader.", []string{"node"}, nil)
	diskHangs = prometheus.NewDesc("ticketing_cluster_disk_hangs",
		"1 if a node's disk is stalled, or was when the node became unreachable. Reported by the control leader.",
		[]string{"node"}, nil)
	majorityOf = prometheus.NewDesc("ticketing_cluster_majority",
		"1 if this node knows the control leader, which requires a majority of nodes; otherwise 0.", nil, nil)
	faults = prometheus.NewDesc("ticketing_cluster_faults",
		"Number of problems (lines marked with !) in ticketing cluster status. Reported by the control leader.", nil, nil)
)

// cluster reports this node's metrics, and on the control leader also the cluster-wide ones.
func (c collector) cluster(out chan<- prometheus.Metric) {
	gauge := func(desc *prometheus.Desc, v float64, labels ...string) {
		out <- prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, v, labels...)
	}
	oneIf := map[bool]float64{true: 1}
	gauge(build, 1, c.n.opts.Version)
	free, _ := diskSpace(c.n.cfg.Data)
	gauge(freeBytes, float64(free))
	if c.n.certificate != nil {
		for _, leaf := range c.n.certificate.Serving() {
			gauge(served, float64(leaf.NotAfter.Unix()), strings.Join(leaf.DNSNames, " "))
		}
	}
	gauge(majorityOf, oneIf[c.n.knowsMajority()])
	if !c.n.leadsControl() {
		return
	}
	s, err := c.n.status(context.Background(), c.n.name, nothing{})
	if err != nil {
		return
	}
	alive := map[bool]float64{}
	staying := 0
	for _, n := range s.Nodes {
		if n.State.Stays() {
			staying++
		}
		if n.State != domain.MemberRemoved {
			alive[n.Alive]++
			gauge(clockAhead, n.ClockAhead, n.Node)
			gauge(diskHangs, oneIf[n.DiskError != ""], n.Node)
		}
	}
	gauge(nodeCount, alive[true], "yes")
	gauge(nodeCount, alive[false], "no")
	var none, short float64
	for _, g := range s.Groups {
		if g.Leader == "" {
			none++
		}
		voters := 0
		for _, r := range g.Replicas {
			if r.Alive && r.Stage >= domain.StageVoter {
				voters++
			}
		}
		if voters < min(s.Replication, staying) {
			short++
		}
	}
	gauge(leaderless, none)
	gauge(lacking, short)
	gauge(faults, float64(len(s.Faults)+len(c.n.jobs.StoppedJobs())))
}
