// Package trace traces requests with OpenTelemetry. Spans cover the gateway, calls to shards, the commit, event
// delivery and rule evaluation. To link an event to its request, the node keeps a small in-memory table of trace
// contexts, keyed by the event's item. Trace context is never stored, and never added to commands or events.
package trace

import (
	"context"
	"fmt"
	"log/slog"
	"net/url"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"go.opentelemetry.io/otel/sdk/resource"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"

	"ticketing/domain"
)

// maxContexts is the number of items whose trace context is kept.
const maxContexts = 4096

// Tracer creates spans. A nil Tracer creates none, and its methods cost nothing.
type Tracer struct {
	provider *sdk.TracerProvider
	tracer   trace.Tracer

	mu        sync.Mutex
	asked     contextTable // the span of an item's command or rule evaluation, which is the parent of its deliveries
	delivered contextTable // the span of an item's delivery to moderation, which is the parent of its rule evaluation
}

// contextTable holds the span contexts of the most recent items.
type contextTable struct {
	at   map[domain.ID]trace.SpanContext
	ring [maxContexts]domain.ID
	next int
}

func (m *contextTable) put(k domain.ID, c trace.SpanContext) {
	if _, known := m.at[k]; !known {
		delete(m.at, m.ring[m.next])
		m.ring[m.next] = k
		m.next = (m.next + 1) % maxContexts
	}
	m.at[k] = c
}

// New returns a tracer that exports spans to an OTLP/HTTP endpoint URL. ratio is the fraction of requests to sample,
// from 0 to 1. A client's traceparent header identifies the trace, but its sampled flag does not force sampling.
func New(ctx context.Context, endpoint string, ratio float64, log *slog.Logger) (*Tracer, error) {
	u, err := url.Parse(endpoint)
	if err != nil {
		return nil, fmt.Errorf("trace: %w", err)
	}
	if strings.Trim(u.Path, "/") == "" {
		u.Path = "/v1/traces" // the default path of OTLP/HTTP 1.0
	}
	exporter, err := otlptracehttp.New(ctx, otlptracehttp.WithEndpointURL(u.String()))
	if err != nil {
		return nil, fmt.Errorf("trace: %w", err)
	}
	otel.SetErrorHandler(&exportErrorLogger{log: log})
	log.Info("exporting traces", "endpoint", endpoint, "ratio", ratio)
	return With(sdk.NewBatchSpanProcessor(exporter), ratio), nil
}

// exportErrorLogger logs export failures, at most once per minute.
type exportErrorLogger struct {
	log  *slog.Logger
	mu   sync.Mutex
	last time.Time
}

// Handle implements otel.ErrorHandler.
func (l *exportErrorLogger) Handle(err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if now := time.Now(); now.Sub(l.last) >= time.Minute {
		l.last = now
		l.log.Warn("failed to export traces", "err", err)
	}
}

// With returns a tracer that sends its spans to the given span processor.
func With(p sdk.SpanProcessor, ratio float64) *Tracer {
	some := sdk.TraceIDRatioBased(ratio)
	t := &Tracer{provider: sdk.NewTracerProvider(sdk.WithSpanProcessor(p),
		sdk.WithResource(resource.NewSchemaless(attribute.String("service.name", "ticketing"))),
		sdk.WithSampler(sdk.ParentBased(some, sdk.WithRemoteParentSampled(some))))}
	t.tracer = t.provider.Tracer("ticketing")
	t.asked.at = make(map[domain.ID]trace.SpanContext)
	t.delivered.at = make(map[domain.ID]trace.SpanContext)
	return t
}

// Tracer returns the OpenTelemetry tracer for the gateway's spans, or nil if tracing is disabled.
func (t *Tracer) Tracer() trace.Tracer {
	if t == nil {
		return nil
	}
	return t.tracer
}

// Close flushes the remaining spans and shuts the tracer down.
func (t *Tracer) Close(ctx context.Context) error {
	if t == nil {
		return nil
	}
	return t.provider.Shutdown(ctx)
}

// Ask starts the span of a request to a shard, and returns the function that ends it. It returns nil if the request is
// not traced.
func (t *Tracer) Ask(ctx context.Context, service string, shard int, cmd any) (done func(error)) {
	if !trace.SpanContextFromContext(ctx).IsSampled() {
		return nil
	}
	_, span := t.tracer.Start(ctx, "ask "+service, trace.WithAttributes(attribute.Int("ticketing.shard", shard)))
	if id := subject(cmd); !id.IsZero() {
		// Record the context before sending the command, because its event may be delivered before the reply arrives.
		t.mu.Lock()
		t.asked.put(id, span.SpanContext())
		t.mu.Unlock()
	}
	return func(err error) {
		if err != nil {
			span.SetAttributes(attribute.String("ticketing.error", domain.KindOf(err).String()))
		}
		span.End()
	}
}

// subject returns the ID of the item that a command's events are about.
func subject(cmd any) domain.ID {
	switch c := cmd.(type) {
	case *domain.CreatePost:
		return c.ID
	case *domain.CreateComment:
		return c.ID
	case *domain.EditPost:
		return c.ID
	case *domain.EditComment:
		return c.ID
	}
	return domain.ID{}
}

// Delivered starts a span for each traced event that a consumer has pulled. It returns the function that ends them, or
// nil if there are none. Call that function at the consumer's next pull, when the events' effects are committed.
func (t *Tracer) Delivered(producer, consumer string, judges bool, evs []domain.Event) (done func()) {
	if t == nil || len(evs) == 0 {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	var spans []trace.Span
	for i := range evs {
		parent, ok := t.asked.at[evs[i].Subject]
		if !ok {
			continue
		}
		_, span := t.tracer.Start(trace.ContextWithSpanContext(context.Background(), parent),
			"deliver "+producer+" to "+consumer, trace.WithSpanKind(trace.SpanKindConsumer),
			trace.WithAttributes(attribute.String("ticketing.event", evs[i].Type.String())))
		if judges {
			t.delivered.put(evs[i].Subject, span.SpanContext())
		}
		spans = append(spans, span)
	}
	if spans == nil {
		return nil
	}
	return func() {
		for _, s := range spans {
			s.End()
		}
	}
}

// Commits returns a function that starts a span for each traced event of an entry that a service proposes, and returns
// what ends them. It returns nil without tracing. The parents are chosen before the proposal, because a consumer can
// handle an event before the producer hears of its commit.
func (t *Tracer) Commits(service string) func(evs []domain.Event) (committed func()) {
	if t == nil {
		return nil
	}
	name := "commit " + service
	return func(evs []domain.Event) func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		var spans []trace.Span
		for i := range evs {
			if parent, ok := t.asked.at[evs[i].Subject]; ok {
				_, span := t.tracer.Start(trace.ContextWithSpanContext(context.Background(), parent), name,
					trace.WithAttributes(attribute.Int("ticketing.entry.events", len(evs))))
				spans = append(spans, span)
			}
		}
		return func() {
			for _, span := range spans {
				span.End()
			}
		}
	}
}

// Engine wraps a rule engine, so that it creates a span for each item that arrives through a traced event.
func (t *Tracer) Engine(e domain.RuleEngine) domain.RuleEngine {
	if t == nil {
		return e
	}
	return engine{e, t}
}

type engine struct {
	domain.RuleEngine
	t *Tracer
}

// Open implements domain.RuleEngine.
func (e engine) Open(ctx context.Context, set domain.RuleSet) (domain.Judge, error) {
	return e.t.judge(e.RuleEngine.Open(ctx, set))
}

// judge wraps a judge with tracing.
func (t *Tracer) judge(j domain.Judge, err error) (domain.Judge, error) {
	if err != nil {
		return nil, err
	}
	return judge{inner: j, t: t}, nil
}

type judge struct {
	inner domain.Judge
	t     *Tracer
}

// Next implements domain.Judge.
func (j judge) Next(ctx context.Context, set domain.RuleSet) (domain.Judge, error) {
	return j.t.judge(j.inner.Next(ctx, set))
}

// Close implements domain.Judge.
func (j judge) Close() { j.inner.Close() }

// Judge implements domain.Judge.
func (j judge) Judge(item *domain.Item, state domain.RuleState) domain.Judgement {
	j.t.mu.Lock()
	parent, ok := j.t.delivered.at[item.ID]
	j.t.mu.Unlock()
	if !ok {
		return j.inner.Judge(item, state)
	}
	_, span := j.t.tracer.Start(trace.ContextWithSpanContext(context.Background(), parent), "rules")
	defer span.End()
	j.t.mu.Lock()
	j.t.asked.put(item.ID, span.SpanContext()) // the parent of the decision's delivery
	j.t.mu.Unlock()
	out := j.inner.Judge(item, state)
	span.SetAttributes(attribute.Int("ticketing.rules", len(out.Outcomes)))
	return out
}
