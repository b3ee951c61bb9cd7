package node

import "github.com/prometheus/client_golang/prometheus"

var (
	backlogWrites = prometheus.NewDesc("ticketing_backlog_writes", "Number of posts, comments and edits that this "+
		"node accepted and whose decision its read model does not show yet.", nil, nil)
	backlogLag = prometheus.NewDesc("ticketing_backlog_lag_seconds",
		"Age of the oldest write in the backlog.", nil, nil)
	backlogDelayed = prometheus.NewDesc("ticketing_backlog_delayed_total",
		"Writes that had to wait because of the backlog.", nil, nil)
	backlogRefused = prometheus.NewDesc("ticketing_backlog_refused_total",
		"Writes that were rejected because of the backlog.", nil, nil)
)

func (c collector) backlog(out chan<- prometheus.Metric) {
	s := c.n.throttle.Stats()
	out <- prometheus.MustNewConstMetric(backlogWrites, prometheus.GaugeValue, float64(s.Backlog))
	out <- prometheus.MustNewConstMetric(backlogLag, prometheus.GaugeValue, s.Lag.Seconds())
	out <- prometheus.MustNewConstMetric(backlogDelayed, prometheus.CounterValue, float64(s.Delayed))
	out <- prometheus.MustNewConstMetric(backlogRefused, prometheus.CounterValue, float64(s.Refused))
}
