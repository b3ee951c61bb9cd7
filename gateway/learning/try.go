package learning

import (
	"context"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// A tester scores a text with a policy's latest candidate. [domain.LearningService] is released, and cannot gain the
// method.
type tester interface {
	WouldHold(ctx context.Context, k domain.LearningKey, text string) (bool, error)
}

// tryView is the box in which a moderator tries a sentence.
type tryView struct {
	Text         string
	Max          int
	Tested, Held bool
}

// try tests the sentence in ?hint=. It returns a view even after an error, and nil if there is no candidate to test.
func (g *Handlers) try(c *edge.Call, key domain.LearningKey, latest *domain.LearningResult) (*tryView, error) {
	service, ok := g.Services.Learning.(tester)
	if !ok || latest == nil || !latest.Better {
		return nil, nil
	}

	text, err := queryHint(c)
	v := &tryView{Text: text, Max: domain.MaxLearningHint}
	if err != nil || text == "" {
		return v, err
	}

	v.Held, err = service.WouldHold(c.Context(), key, text)
	v.Tested = err == nil
	return v, domain.Wrap("learning.try", err)
}
