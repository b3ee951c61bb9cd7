package node

import "github.com/prometheus/client_golang/prometheus"

// Only the node that sends webhooks reports these metrics.
var (
	hookWaiting = prometheus.NewDesc(
		"ticketing_webhook_waiting_events",
		"Number of events waiting for delivery. Reported by the sending node.",
		[]string{"webhook"},
		nil,
	)
	hookDelivered = prometheus.NewDesc(
		"ticketing_webhook_delivered_total",
		"Events delivered.",
		[]string{"webhook"},
		nil,
	)
	hookDropped = prometheus.NewDesc(
		"ticketing_webhook_dropped_total",
		"Events dropped because the backlog was full.",
		[]string{"webhook"},
		nil,
	)
	hookRefused = prometheus.NewDesc(
		"ticketing_webhook_refused_total",
		"Events that the endpoint rejected for days while it accepted others.",
		[]string{"webhook"},
		nil,
	)
	hookFailing = prometheus.NewDesc(
		"ticketing_webhook_failing_seconds",
		"How long deliveries have been failing; 0 if healthy.",
		[]string{"webhook"},
		nil,
	)
)

func (c collector) webhooks(out chan<- prometheus.Metric) {
	for _, w := range c.n.webhooks.Known() {
		say := func(desc *prometheus.Desc, kind prometheus.ValueType, v float64) {
			out <- prometheus.MustNewConstMetric(desc, kind, v, w.ID.String())
		}
		say(hookWaiting, prometheus.GaugeValue, float64(w.Waiting()))
		say(hookDelivered, prometheus.CounterValue, float64(w.Delivered))
		say(hookDropped, prometheus.CounterValue, float64(w.Dropped))
		say(hookRefused, prometheus.CounterValue, float64(w.Refused))
		failing := 0.0
		if !w.FailingAt.IsZero() {
			failing = c.n.opts.Now().Sub(w.FailingAt).Seconds()
		}
		say(hookFailing, prometheus.GaugeValue, failing)
	}
}
