package node

import (
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/models/localmodel"
	"ticketing/internal/models/modelclient"
	"ticketing/internal/outbound"
	"ticketing/node/jobs"
	"ticketing/node/models"
)

func (n *Node) newModelDispatcher() (*models.Dispatcher, error) {
	allow, err := n.cfg.ModelNetworks()
	if err != nil {
		return nil, err
	}
	n.modelLatency = newModelLatency()
	client := modelclient.New(outbound.NewProxyAwareClient("models.allow", allow))
	if n.cfg.ModelsLocal != "" {
		if n.localModel, err = localmodel.Open(n.cfg.ModelsLocal); err != nil {
			return nil, fmt.Errorf("models.local: %w", err)
		}
		client.Local = modelclient.NewLocalModel(n.localModel)
	} else if n.opts.localModel != nil {
		client.Local = modelclient.NewLocalModel(n.opts.localModel)
	}
	return &models.Dispatcher{
		Service: &models.Service{
			Moderation:     n.moderation,
			Client:         client,
			Images:         n.images,
			ImageMatcher:   n.hashLists,
			ClusterSecret:  func() []byte { return n.keys.Secret() },
			Space:          control.NewDirectory(n.control).Space,
			SpaceRules:     n.control.SpaceRules,
			HasQuoteSource: n.hasQuoteSource,
		},
		Leads: func() bool {
			a := n.sys.Shard(moderation.Name, 0).Local()
			return a != nil && a.Leading()
		},
		Operator: jobs.Operator,
		Now:      n.opts.Now,
		Log:      n.log,
		Called:   n.modelLatency.observe,
	}, nil
}

// Only the dispatching node reports these metrics.
var (
	modelRequests = modelMetric("requests_total", "Finished requests to an external model, by result.", "result")
	modelQueued   = modelMetric("queued_requests", "Number of requests that are queued or in progress.")
	modelCalls    = modelMetric("calls_today", "Calls since midnight UTC.")
	modelBudget   = modelMetric("daily_budget", "Calls allowed per day.")
	modelCircuit  = modelMetric("circuit_open", "1 while calls are suspended after repeated failures.")
)

func modelMetric(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc("ticketing_model_"+name, help, append([]string{"endpoint"}, labels...), nil)
}

// modelLatency is the histogram of the calls that this node has dispatched.
type modelLatency struct{ *prometheus.HistogramVec }

func newModelLatency() modelLatency {
	return modelLatency{prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "ticketing_model_call_duration_seconds",
		Help:    "Latency of calls to an external model, including failed calls.",
		Buckets: []float64{.01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10, 30, 60, domain.MaxModelTimeout},
	}, []string{"endpoint"})}
}

func (h modelLatency) observe(endpoint string, took time.Duration) {
	h.WithLabelValues(endpoint).Observe(took.Seconds())
}

func (c collector) models(out chan<- prometheus.Metric) {
	c.n.modelLatency.Collect(out)
	for _, e := range c.n.models.Endpoints() {
		gauges := map[*prometheus.Desc]int{
			modelQueued:  e.Status.Queued,
			modelCalls:   e.Status.CallsToday,
			modelBudget:  e.DailyBudget,
			modelCircuit: 0,
		}
		if e.Status.CircuitOpen {
			gauges[modelCircuit] = 1
		}
		for desc, value := range gauges {
			out <- prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, float64(value), e.Name)
		}
		// Every result is reported from the start, so that increase() sees its first occurrence.
		for _, result := range []string{domain.ModelViolation, domain.ModelClean, domain.ModelUnknown,
			domain.ModelDropped, domain.ModelFailedTimeout, domain.ModelFailedError, domain.ModelFailedExpired,
			domain.ModelFailedQueueFull, domain.ModelFailedBudget, domain.ModelFailedCircuitOpen,
			domain.ModelFailedDisabled, domain.ModelFailedImage} {
			out <- prometheus.MustNewConstMetric(modelRequests, prometheus.CounterValue,
				float64(e.Status.Results[result]), e.Name, result)
		}
	}
}
