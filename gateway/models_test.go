package gateway

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// stubModels records its calls. It finds a violation in texts that contain "bad", and fails on "down".
type stubModels struct {
	domain.ModelService
	mu      sync.Mutex
	samples []domain.ReviewedSample
	calls   []domain.ModelDraft
	onCall  func()
}

func (m *stubModels) AskModel(_ context.Context, d domain.ModelDraft, it *domain.Item) (domain.ModelAnswer, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.calls = append(m.calls, d)
	if m.onCall != nil {
		m.onCall()
	}
	switch {
	case strings.Contains(it.Text, "down"):
		return domain.ModelAnswer{Verdict: domain.ModelUnknown, Failure: domain.ModelFailedError,
			Rationale: "Down."}, nil
	case strings.Contains(it.Text, "bad"):
		return domain.ModelAnswer{Verdict: domain.ModelViolation, Rationale: "<b>Bad.</b>"}, nil
	}
	return domain.ModelAnswer{Verdict: domain.ModelClean}, nil
}

func (m *stubModels) ReviewedSamples(_ context.Context, _ *domain.ModelSettings, limit int) (
	[]domain.ReviewedSample, error,
) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.samples[:min(limit, len(m.samples))]), nil
}

// review adds human decisions, which become the newest ones.
func (m *stubModels) review(human domain.Status, texts ...string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, text := range texts {
		id := domain.ID{15: byte(len(m.samples) + 1)}
		m.samples = slices.Insert(m.samples, 0,
			domain.ReviewedSample{Decision: id, Item: domain.Item{Text: text}, Human: human})
	}
}

func (m *stubModels) drafts() []domain.ModelDraft {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.calls)
}

func decodeResponse[T any](t *testing.T, a response) (v T) {
	t.Helper()
	if err := json.Unmarshal(a.Body, &v); err != nil {
		t.Fatal(err)
	}
	return v
}

func stepTrial(t *testing.T, op *client, cursor string) api.ModelTrial {
	t.Helper()
	body := `{"endpoint":{"url":"https://m.example","concurrency":2},"cursor":"` + cursor + `"}`
	return decodeResponse[api.ModelTrial](t, op.do("POST", "/api/model-trials", body).want(200))
}

// With a slow model, each request makes one round of calls. The sample stays the same while moderators keep working.
func TestPolicyTrialAdvancesInSteps(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	models := &stubModels{ModelService: s.node.Models, onCall: func() { s.clock.advance(5 * time.Second) }}
	s.g.edge.Services.Models = models
	models.review(domain.Rejected, "bad one", "bad two", "subtle")
	models.review(domain.Approved, "fine", "not bad", "down")
	op := s.signedIn("op", domain.RoleOperator)

	trial := stepTrial(t, op, "")
	op.do("POST", "/api/model-trials",
		`{"endpoint":{"url":"https://other.example"},"cursor":"`+trial.Next+`"}`).want(409)
	op.do("POST", "/api/model-trials", `{"endpoint":{"url":"https://m.example"},"cursor":"x"}`).want(400)
	op.do("POST", "/api/model-trials", `{"endpoint":{"url":"https://m.example"},"size":201}`).want(400)
	models.review(domain.Rejected, "newer")
	progress := []int{trial.Done}
	for trial.Next != "" {
		trial = stepTrial(t, op, trial.Next)
		progress = append(progress, trial.Done)
	}
	want := domain.Confusion{TruePositive: 2, FalseNegative: 1, FalsePositive: 1, TrueNegative: 1}
	if !slices.Equal(progress, []int{2, 4, 6}) || len(models.drafts()) != 6 || trial.Confusion.Confusion != want ||
		trial.Unknown != 1 || trial.Agreement != 0.6 || len(trial.Disagreements) != 2 ||
		trial.Disagreements[0].Excerpt != "subtle" || trial.Disagreements[1].Rationale != "<b>Bad.</b>" {
		t.Errorf("progress %v, result %+v", progress, trial)
	}
}

func TestPolicyTrialStopsWhenCallsFail(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	models := &stubModels{ModelService: s.node.Models}
	s.g.edge.Services.Models = models
	models.review(domain.Approved, slices.Repeat([]string{"down"}, 20)...)
	trial := stepTrial(t, s.signedIn("op", domain.RoleOperator), "")
	if trial.Next != "" || trial.Done != 4 || trial.Total != 20 || trial.LastError != "Down." {
		t.Errorf("%+v", trial)
	}
}

type slowModels struct{ domain.ModelService }

func (slowModels) AskModel(context.Context, domain.ModelDraft, *domain.Item) (domain.ModelAnswer, error) {
	return domain.ModelAnswer{Verdict: "unknown", Failure: domain.ModelFailedTimeout}, nil
}

func TestModelTestNamesItsOwnTimeLimit(t *testing.T) {
	t.Parallel()
	op := newSite(t).signedIn("op", domain.RoleOperator)
	op.g.edge.Services.Models = slowModels{op.node.Models}
	for timeout, capped := range map[string]bool{"45": false, "120": true} {
		body := `{"text":"Hello","endpoint":{"url":"https://model.example","timeoutSeconds":` + timeout + `}}`
		response := string(op.do("POST", "/api/model-tests", body).want(200).Body)
		if strings.Contains(response, "at most 45 seconds") != capped {
			t.Errorf("with a timeout of %s seconds: %s", timeout, response)
		}
	}
}

// savedModel has one endpoint, with a secret and a policy.
type savedModel struct{ *stubModels }

func (savedModel) ModelEndpoints(context.Context) ([]domain.ModelEndpoint, error) {
	settings := domain.DefaultModelSettings()
	settings.URL = "https://m.example"
	settings.Format = "chat"
	settings.Policy = "No."
	return []domain.ModelEndpoint{{Name: "guard", HasSecret: true, ModelSettings: settings}}, nil
}

func TestModelTestStartsFromSavedSettings(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	models := &stubModels{ModelService: n.Models}
	n.Models = savedModel{models}
	op := newSiteOf(t, n).signedIn("op", domain.RoleOperator)

	op.do("POST", "/api/model-tests", `{"endpoint":{"name":"guard","timeoutSeconds":120},"text":"Hi"}`).want(200)
	op.do("POST", "/api/model-tests", `{"endpoint":{"url":"https://other.example"},"text":"Hi"}`).want(200)
	saved, unsaved := models.drafts()[0], models.drafts()[1]
	if saved.Secret != nil || saved.Settings.Policy != "No." || saved.Settings.TimeoutSeconds > 45 ||
		unsaved.Secret == nil || unsaved.Settings.Policy != "" {
		t.Errorf("tested %+v and %+v", saved, unsaved)
	}
}
