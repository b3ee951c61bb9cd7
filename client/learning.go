package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// Types of learning from moderators.
type (
	Learning               = domain.Learning
	LearningResult         = domain.LearningResult
	LearningSettingsChange = api.LearningSettingsChange
	Lesson                 = domain.Lesson
)

func learningPath(policy string) string { return "/api/learning/" + url.PathEscape(policy) }

// LearningOverview returns the state of each policy's model in the client's space, without examples and review counts.
func (c *Client) LearningOverview(ctx context.Context) ([]Learning, error) {
	var out api.List[Learning]
	_, err := c.get(ctx, "/api/learning", nil, &out)
	return out.Items, err
}

// Learning returns the state of a policy's model.
func (c *Client) Learning(ctx context.Context, policy string) (l Learning, err error) {
	_, err = c.get(ctx, learningPath(policy), nil, &l)
	return l, err
}

// ConfigureLearning changes the settings of a policy's model. It does not retrain the model.
func (c *Client) ConfigureLearning(ctx context.Context, policy string,
	change LearningSettingsChange) (l Learning, err error) {
	_, err = c.send(ctx, request{method: http.MethodPatch, path: learningPath(policy)}, change, &l)
	return l, err
}

// TrainPolicy trains a candidate model and waits for it. Too little data is a result, not an error.
func (c *Client) TrainPolicy(ctx context.Context, policy string) (r LearningResult, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: learningPath(policy) + "/train", slow: true}, nil, &r)
	return r, err
}

// ActivateLearning turns on the latest candidate. If version is not empty, the candidate must have that version.
func (c *Client) ActivateLearning(ctx context.Context, policy, version string) (l Learning, err error) {
	r := request{method: http.MethodPost, path: learningPath(policy) + "/activate"}
	_, err = c.send(ctx, r, api.LearningActivation{Version: version}, &l)
	return l, err
}

// DeactivateLearning turns off a policy's model. Content that it held stays in the queue.
func (c *Client) DeactivateLearning(ctx context.Context, policy string) (l Learning, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: learningPath(policy) + "/deactivate"}, nil, &l)
	return l, err
}

// NextLesson returns the past items whose answers would teach the most or, with a hint, those most similar to it.
func (c *Client) NextLesson(ctx context.Context, policy, hint string) (l Lesson, err error) {
	_, err = c.get(ctx, learningPath(policy)+"/lesson", url.Values{"hint": {hint}}, &l)
	return l, err
}

// Teach records whether past items violate a policy. The answer is yes, no or skip, and changes no content.
func (c *Client) Teach(ctx context.Context, policy, answer string, decisions ...domain.ID) error {
	r := request{method: http.MethodPost, path: learningPath(policy) + "/answers"}
	_, err := c.send(ctx, r, api.LearningAnswer{Decisions: decisions, Answer: answer}, nil)
	return err
}

// PastMatches returns the decision IDs of published content that appears to violate a policy, for a bulk action's Only.
func (c *Client) PastMatches(ctx context.Context, policy string) ([]domain.ID, error) {
	var out api.List[domain.ID]
	_, err := c.get(ctx, learningPath(policy)+"/matches", nil, &out)
	return out.Items, err
}
