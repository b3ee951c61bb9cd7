package perspective

import (
	"log/slog"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// maxSuggested limits the number of scores in a suggestion.
const maxSuggested = 32

// Suggest accepts suggested scores for a comment. They are stored only if the operator has enabled that.
func (g *Handlers) Suggest(c *edge.Call) error { return g.serve(c, g.suggest) }

func (g *Handlers) suggest(c *edge.Call, r *request) (any, error) {
	switch n := len(r.Suggested); {
	case n == 0:
		return nil, refuse("INVALID_REQUEST", "Missing attribute_scores")
	case n > maxSuggested:
		return nil, refuse("INVALID_REQUEST", "Too many attribute scores.")
	}
	s := domain.Suggestion{
		Text:      r.Comment.Text,
		Scores:    make(map[string]float64, len(r.Suggested)),
		Community: truncate(r.Community),
	}
	for name, score := range r.Suggested {
		value, err := score.value()
		if err != nil {
			return nil, err
		}
		s.Scores[truncate(name)] = value
	}
	if len(r.Languages) > 0 {
		s.Language = truncate(r.Languages[0])
	}
	if g.Config.AnalyzeKeep {
		if err := g.Services.Suggestions.Suggest(c.Context(), domain.Suggest{Meta: c.FreshMeta(), Suggestion: s}); err != nil {
			return nil, domain.Wrap("analyze.Suggest", err)
		}
	}
	return struct {
		Token string `json:"clientToken,omitempty"`
	}{r.Token}, nil
}

// value returns the score of the whole comment: the summary score, or without one the highest score of a span.
func (s suggestedAttribute) value() (float64, error) {
	scores := []*suggestedScore{s.Summary}
	if s.Summary == nil {
		for _, span := range s.Spans {
			scores = append(scores, span.Score)
		}
	}
	highest := -1.0
	for _, score := range scores {
		if score == nil {
			continue
		}
		if score.Value < 0 || score.Value > 1 {
			return 0, refuse("INVALID_REQUEST", "A score must be a number from 0 to 1.")
		}
		highest = max(highest, score.Value)
	}
	if highest < 0 {
		return 0, refuse("INVALID_REQUEST", "Each attribute needs a summary score or a span score.")
	}
	return highest, nil
}

// ListSuggestions lists the stored suggestions, oldest first.
func (g *Handlers) ListSuggestions(c *edge.Call) error {
	const scope = "suggestions"
	page, err := c.Page(scope)
	if err != nil {
		return err
	}
	after, _ := domain.ParseID(page.After) // the first page has no cursor, and starts at the zero ID
	found, err := g.Services.Suggestions.Suggestions(c.Context(), after, page.Limit+1)
	if err != nil {
		return domain.Wrap("analyze.ListSuggestions", err)
	}
	next := ""
	if len(found) > page.Limit {
		found = found[:page.Limit]
		next = found[page.Limit-1].ID.String()
	}
	return c.Reply(http.StatusOK, api.List[domain.Suggestion]{Items: edge.OrEmpty(found), Next: c.Next(scope, next)})
}

// ForgetSuggestions deletes all suggested scores.
func (g *Handlers) ForgetSuggestions(c *edge.Call) error {
	cmd := domain.ForgetSuggestions{Meta: c.RetryMeta(), By: c.Caller.Principal()}
	if err := g.Services.Suggestions.ForgetSuggestions(c.Context(), cmd); err != nil {
		return domain.Wrap("analyze.ForgetSuggestions", err)
	}
	g.Audit(c, slog.LevelWarn, "suggestions forgotten", c.Caller.User)
	c.SetStatusCode(http.StatusNoContent)
	return nil
}
