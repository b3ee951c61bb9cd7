package node

import (
	"github.com/prometheus/client_golang/prometheus"

	"ticketing/internal/delivery/mail"
)

var mailDeliveries = prometheus.NewDesc("ticketing_mail_deliveries_total",
	"Attempts to hand an email to the SMTP server, by result: sent or failed.", []string{"result"}, nil)

// mail reports zeros on a node without an SMTP server.
func (c collector) mail(out chan<- prometheus.Metric) {
	var sent, failed uint64
	if m, ok := c.n.mail.(*mail.Mailer); ok {
		sent, failed = m.Deliveries()
	}
	out <- prometheus.MustNewConstMetric(mailDeliveries, prometheus.CounterValue, float64(sent), "sent")
	out <- prometheus.MustNewConstMetric(mailDeliveries, prometheus.CounterValue, float64(failed), "failed")
}
