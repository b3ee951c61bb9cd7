package node

import (
	"context"
	"math"

	"github.com/prometheus/client_golang/prometheus"

	"ticketing/domain"
)

var (
	ticketsOpen = prometheus.NewDesc("ticketing_tickets_open",
		"Number of open tickets on the whole server, according to this node's read model.", []string{"priority"}, nil)
	ticketsOverdue = prometheus.NewDesc("ticketing_tickets_overdue",
		"Number of open tickets that are past their due time.", []string{"priority"}, nil)
)

func (c collector) reviewQueue(out chan<- prometheus.Metric) {
	filter := domain.TicketFilter{At: c.n.opts.Now(), Due: c.n.site.Site().QueueSettings()}
	counts, err := c.n.readModel.CountQueue(context.Background(), filter, math.MaxInt)
	if err != nil {
		out <- prometheus.NewInvalidMetric(ticketsOpen, err)
		return
	}
	for p := domain.PriorityLow; p <= domain.PriorityUrgent; p++ {
		out <- prometheus.MustNewConstMetric(ticketsOpen, prometheus.GaugeValue, float64(counts.Open[p]), p.String())
		out <- prometheus.MustNewConstMetric(ticketsOverdue, prometheus.GaugeValue, float64(counts.Overdue[p]), p.String())
	}
}
