package edge

import (
	"context"

	"github.com/valyala/fasthttp"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"
)

// carrier gives OpenTelemetry read-only access to a request's headers.
type carrier struct{ h *fasthttp.RequestHeader }

// Get implements propagation.TextMapCarrier.
func (c carrier) Get(key string) string { return string(c.h.Peek(key)) }

// Set implements propagation.TextMapCarrier.
func (c carrier) Set(string, string) {}

// Keys implements propagation.TextMapCarrier.
func (c carrier) Keys() []string { return nil }

// beginSpan starts the request's span, in the trace from the traceparent header. Baggage is ignored, because it is
// untrusted and unbounded.
func (c *Call) beginSpan() {
	ctx := propagation.TraceContext{}.Extract(context.Background(), carrier{&c.Request.Header})
	_, c.span = c.Edge.Config.Tracer.Start(ctx, c.Route.Method+" "+c.Route.Pattern, trace.WithSpanKind(trace.SpanKindServer))
	if !c.span.IsRecording() {
		c.span = nil
		return
	}
	c.span.SetAttributes(attribute.String("http.request.method", c.Route.Method), attribute.String("http.route", c.Route.Pattern),
		attribute.String("ticketing.request", RequestID(c.RequestCtx)))
}

func (c *Call) endSpan(status int) {
	c.span.SetAttributes(attribute.Int("http.response.status_code", status))
	if status >= 500 {
		c.span.SetStatus(codes.Error, "")
	}
	c.span.End()
}
