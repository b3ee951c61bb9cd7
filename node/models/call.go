package models

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"ticketing/domain"
	"ticketing/internal/models/modelclient"
)

// A call is one attempt to get an answer about a text.
//
// No list of refusals can be complete, and a text can also cause a timeout or a server error. A call that fails or gets
// no verdict is therefore followed by a probe with a fixed text, and counts against the endpoint only if that fails.
// [lane.needsProbe] has the exceptions.
type call struct {
	answer   domain.ModelAnswer // its Verdict is empty if the request has to stay queued
	reserved bool               // the call was taken from the budget
	billable bool
	// After a failure, one of these is set.
	endpointErr error
	textErr     error // the probe has succeeded
}

func clientEndpoint(e *domain.ModelEndpoint, secret string) modelclient.Endpoint {
	return modelclient.Endpoint{
		Format:          e.Format,
		URL:             e.URL,
		Model:           e.Model,
		Key:             secret,
		Policy:          e.Policy,
		Categories:      e.Categories,
		Threshold:       float64(e.Threshold) / 100,
		MaxTokens:       e.MaxTokens,
		ReasoningEffort: e.ReasoningEffort,
		MaxTextBytes:    e.MaxTextBytes,
		Timeout:         time.Duration(e.TimeoutSeconds) * time.Second,
	}
}

// send asks about one item. Until [Service.probe] says otherwise, a failure is the endpoint's.
func (s *Service) send(ctx context.Context, e *domain.ModelEndpoint, secret string, in input) call {
	began := time.Now()
	got, err := s.Client.Classify(ctx, clientEndpoint(e, secret), in.Text)
	if err == nil && got.Evasive {
		err = &modelclient.Error{Kind: modelclient.NoVerdict, Message: got.Rationale}
	}
	if err != nil {
		return call{answer: failureOf(e.Name, err), billable: got.Billable, endpointErr: err}
	}
	a := domain.ModelAnswer{
		Endpoint:      e.Name,
		Model:         got.Model,
		Policy:        e.PolicyDigest(),
		Verdict:       domain.ModelUnknown,
		Score:         scaled(got.Score),
		Rationale:     got.Rationale,
		Millis:        uint32(time.Since(began).Milliseconds()),
		Refused:       got.Refused,
		CheckedImages: uint8(max(got.CheckedImages-in.animated, 0)),
		Embedding:     got.Embedding,
	}
	switch got.Outcome {
	case modelclient.Violation:
		a.Verdict = domain.ModelViolation
	case modelclient.Clean:
		a.Verdict = domain.ModelClean
	}
	for _, label := range got.Labels {
		a.Labels = append(a.Labels, domain.Scored{Name: label.Name, Score: scaled(label.Score)})
	}
	return call{answer: a, billable: got.Billable}
}

// probe finds out whether the endpoint or the text has caused a call's failure.
func (s *Service) probe(ctx context.Context, e *domain.ModelEndpoint, secret string, c *call) {
	if err := s.Client.Probe(ctx, clientEndpoint(e, secret)); err != nil {
		c.answer = failureOf(e.Name, err)
		c.endpointErr = err
		return
	}
	c.textErr = c.endpointErr
	c.endpointErr = nil
	if failed := details(c.textErr); failed.Rejected() {
		c.answer = domain.ModelAnswer{
			Endpoint:  e.Name,
			Model:     e.Model,
			Policy:    e.PolicyDigest(),
			Verdict:   domain.ModelUnknown,
			Refused:   true,
			Rationale: "The model gave no verdict on this text, but does on others.",
		}
		if failed.Status != 0 {
			c.answer.Rationale = fmt.Sprintf("The provider refused this text with status %d, but accepts others.",
				failed.Status)
		}
	}
}

// details returns the zero value for nil, and for an error that is not from a request.
func details(err error) *modelclient.Error {
	if failed, ok := errors.AsType[*modelclient.Error](err); ok {
		return failed
	}
	return &modelclient.Error{}
}

func scaled(score float64) uint16 {
	return uint16(math.Round(min(max(score, 0), 1) * domain.FullScore))
}

func failureOf(endpoint string, err error) domain.ModelAnswer {
	switch details(err).Kind {
	case modelclient.Timeout:
		return failure(endpoint, domain.ModelFailedTimeout, err.Error())
	case modelclient.Overloaded:
		return failure(endpoint, domain.ModelFailedQueueFull, err.Error())
	}
	return failure(endpoint, domain.ModelFailedError, err.Error())
}

func failure(endpoint, cause, explanation string) domain.ModelAnswer {
	return domain.ModelAnswer{Endpoint: endpoint, Verdict: domain.ModelUnknown, Failure: cause, Rationale: explanation}
}
