package node

import (
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// Metrics returns the Prometheus handler for the admin listener, with HTTP, database, shard and Go runtime metrics.
func (n *Node) Metrics() http.Handler {
	own := prometheus.NewRegistry()
	own.MustRegister(collector{n}, collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return promhttp.HandlerFor(prometheus.Gatherers{n.gateway.Registry(), own}, promhttp.HandlerOpts{})
}

// collector reads the node's counters at scrape time.
type collector struct{ n *Node }

var (
	fsyncs     = prometheus.NewDesc("ticketing_store_fsyncs_total", "Number of fsync calls on files and directories.", nil, nil)
	diskBytes  = prometheus.NewDesc("ticketing_store_disk_bytes", "Total size of all databases on disk, in bytes.", nil, nil)
	memtables  = prometheus.NewDesc("ticketing_store_memtable_bytes", "Total size of all memtables, in bytes.", nil, nil)
	cacheBytes = prometheus.NewDesc("ticketing_store_cache_bytes", "Size of the block cache, in bytes.", nil, nil)
	debt       = prometheus.NewDesc("ticketing_store_compaction_debt_bytes", "Estimated bytes awaiting compaction.", nil, nil)
	expires    = prometheus.NewDesc("ticketing_peer_certificate_expires_seconds", "Expiration time of this node's "+
		"cluster certificate, as a Unix timestamp.", nil, nil)
	leading   = prometheus.NewDesc("ticketing_shards_leading", "Number of shards that this node leads.", []string{"service"}, nil)
	queue     = prometheus.NewDesc("ticketing_shard_queue", "Number of requests waiting for evaluation.", []string{"service"}, nil)
	versions  = prometheus.NewDesc("ticketing_rules_versions", "Number of loaded plugin versions.", nil, nil)
	instances = prometheus.NewDesc("ticketing_rules_instances", "Number of plugin instances, each with its own memory.", nil, nil)
	evictions = prometheus.NewDesc("ticketing_rules_evictions_total", "Number of plugin instances and snapshots that were "+
		"dropped to stay within the memory limit.", nil, nil)
	copied = prometheus.NewDesc("ticketing_query_copied_bytes_total", "Bytes of state transferred from other nodes "+
		"to initialize the read model.", nil, nil)
	copiedAt = prometheus.NewDesc("ticketing_query_copied_timestamp_seconds", "Time at which the read model was "+
		"transferred from another node, as a Unix timestamp; 0 if never.", nil, nil)
	lag = prometheus.NewDesc("ticketing_shard_lag_seconds", "Age of the oldest event that a consumer has not "+
		"processed, across the shards that this node leads.", []string{"service"}, nil)
	parked = prometheus.NewDesc("ticketing_shard_parked_events", "Number of dead letters in the shards that this node leads.", []string{"service"}, nil)
	events = prometheus.NewDesc("ticketing_shard_log_events", "Number of events retained in the event logs.", []string{"service"}, nil)
)

// Describe implements prometheus.Collector: the collector is unchecked, because services come from the node.
func (c collector) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector.
func (c collector) Collect(out chan<- prometheus.Metric) {
	m := c.n.store.Metrics()
	out <- prometheus.MustNewConstMetric(fsyncs, prometheus.CounterValue, float64(m.Fsyncs))
	for desc, bytes := range map[*prometheus.Desc]uint64{
		diskBytes:  m.DiskBytes,
		memtables:  m.MemtableBytes,
		cacheBytes: m.CacheBytes,
		debt:       m.CompactionDebt,
	} {
		out <- prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, float64(bytes))
	}
	out <- prometheus.MustNewConstMetric(copied, prometheus.CounterValue, float64(c.n.copied.Load()))
	out <- prometheus.MustNewConstMetric(copiedAt, prometheus.GaugeValue, time.Duration(c.n.copiedAt.Load()).Seconds())
	loaded, running := c.n.host.Holds()
	out <- prometheus.MustNewConstMetric(versions, prometheus.GaugeValue, float64(loaded))
	out <- prometheus.MustNewConstMetric(instances, prometheus.GaugeValue, float64(running))
	out <- prometheus.MustNewConstMetric(evictions, prometheus.CounterValue, float64(c.n.host.Evictions()))
	if c.n.peers != nil {
		out <- prometheus.MustNewConstMetric(expires, prometheus.GaugeValue, float64(c.n.peers.Expires().Unix()))
	}
	for _, s := range c.n.services() {
		c.service(out, s.name)
		for i, sum := range c.n.counted(s.name) {
			out <- prometheus.MustNewConstMetric(groupCounters[i].desc, prometheus.CounterValue, sum, s.name)
		}
	}
	c.databaseOperations(out)
	c.cluster(out)
	c.webhooks(out)
	c.models(out)
	c.images(out)
	c.reviewQueue(out)
	c.mail(out)
	c.backlog(out)
	c.health(out)
}

// service emits a service's metrics, summed over its shards.
func (c collector) service(out chan<- prometheus.Metric, name string) {
	var lead, waiting, kept, behind, dead float64
	for _, sh := range c.n.sys.Shards(name) {
		a := sh.Local()
		if a == nil {
			continue
		}
		if a.Leading() {
			lead++
		}
		waiting += float64(a.Stats.Queue.Load())
		kept += float64(a.Kept())
		dead += float64(a.DeadLetterCount())
		behind = max(behind, a.Lag().Age.Seconds())
	}
	out <- prometheus.MustNewConstMetric(leading, prometheus.GaugeValue, lead, name)
	out <- prometheus.MustNewConstMetric(queue, prometheus.GaugeValue, waiting, name)
	out <- prometheus.MustNewConstMetric(lag, prometheus.GaugeValue, behind, name)
	out <- prometheus.MustNewConstMetric(parked, prometheus.GaugeValue, dead, name)
	out <- prometheus.MustNewConstMetric(events, prometheus.GaugeValue, kept, name)
}
