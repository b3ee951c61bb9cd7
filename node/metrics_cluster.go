package node

import (
	"context"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"ticketing/domain"
)

// What the node that leads control knows of the cluster. The others do not say it, so that nothing is counted twice: where it is missing on all
// nodes, control has no leader.
var (
	build      = prometheus.NewDesc("ticketing_build_info", "1, with the program's version.", []string{"version"}, nil)
	served     = prometheus.NewDesc("ticketing_certificate_expires_seconds", "When a certificate for browsers ends, in seconds since 1970.", []string{"name"}, nil)
	freeBytes  = prometheus.NewDesc("ticketing_store_free_bytes", "Bytes that are left on the disk of the data directory.", nil, nil)
	nodeCount  = prometheus.NewDesc("ticketing_cluster_nodes", "Nodes of the cluster, by whether they answer; from the leader of control.", []string{"alive"}, nil)
	leaderless = prometheus.NewDesc("ticketing_cluster_shards_leaderless", "Shards without a leader, which take no writes; from the leader of control.", nil, nil)
	lacking    = prometheus.NewDesc("ticketing_cluster_shards_short",
		"Shards with fewer running voters than they are to have; from the leader of control.", nil, nil)
	clockAhead = prometheus.NewDesc("ticketing_cluster_clock_ahead_seconds", "How far a node's clock is ahead of most; from the leader of control.", []string{"node"}, nil)
	diskHangs  = prometheus.NewDesc("ticketing_cluster_disk_hangs",
		"1 if a node's disk does not answer, or did not when the node fell silent; from the leader of control.",
		[]string{"node"}, nil)
	majorityOf = prometheus.NewDesc("ticketing_cluster_majority",
		"1 if this node knows a leader of control, which takes a majority of the nodes; else 0.", nil, nil)
	faults = prometheus.NewDesc("ticketing_cluster_faults",
		"Lines with ! in ticketing cluster status; from the leader of control.", nil, nil)
)

// cluster says how the cluster is, if this node knows.
func (c collector) cluster(out chan<- prometheus.Metric) {
	gauge := func(desc *prometheus.Desc, v float64, labels ...string) {
		out <- prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, v, labels...)
	}
	oneIf := map[bool]float64{true: 1}
	gauge(build, 1, c.n.opts.Version)
	gauge(freeBytes, float64(diskFree(c.n.cfg.Data)))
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
	alive, staying := map[bool]float64{}, 0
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
	gauge(faults, float64(len(s.Faults)))
}
