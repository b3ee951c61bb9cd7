package node

import "github.com/prometheus/client_golang/prometheus"

// What the node that sends to webhooks knows of them. The others do not say it.
var (
	hookWaiting = prometheus.NewDesc(
		"ticketing_webhook_waiting_events",
		"Events that wait to be sent; from the node that sends.",
		[]string{"webhook"},
		nil,
	)
	hookDelivered = prometheus.NewDesc(
		"ticketing_webhook_delivered_total",
		"Events that have arrived.",
		[]string{"webhook"},
		nil,
	)
	hookDropped = prometheus.NewDesc(
		"ticketing_webhook_dropped_total",
		"Events that were not sent, because too many were waiting.",
		[]string{"webhook"},
		nil,
	)
	hookRefused = prometheus.NewDesc(
		"ticketing_webhook_refused_total",
		"Events that the receiver did not take for days, while others arrived.",
		[]string{"webhook"},
		nil,
	)
	hookFailing = prometheus.NewDesc(
		"ticketing_webhook_failing_seconds",
		"For how long nothing has arrived; 0: all is well.",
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
