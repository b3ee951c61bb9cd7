package learning

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// tryView is the box in which a moderator tries a sentence.
type tryView struct {
	Text         string
	Max          int
	Tested, Held bool
}

// try tests the sentence in ?hint=. It returns a view even after an error, and nil if there is no candidate to test.
func (g *Handlers) try(c *edge.Call, key domain.LearningKey, latest *domain.LearningResult) (*tryView, error) {
	if latest == nil || !latest.Better {
		return nil, nil
	}

	text, err := queryHint(c)
	v := &tryView{Text: text, Max: domain.MaxLearningHint}
	if err != nil || text == "" {
		return v, err
	}

	v.Held, err = g.Services.Learning.WouldHold(c.Context(), key, text)
	v.Tested = err == nil
	return v, domain.Wrap("learning.try", err)
}
