package gateway

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

func (p *goProgram) useModels() {
	p.t.Helper()
	change := api.ModelChange{Name: "guard", URL: new("https://models.example")}
	_, err1 := p.CreateModel(p.ctx, change)
	_, err2 := p.ChangeModel(p.ctx, change)
	_, err3 := p.Model(p.ctx, "guard")
	_, err4 := p.Models(p.ctx)
	_, err5 := p.TestModel(p.ctx, api.NewModelTest{Endpoint: change, Text: "Hello"})
	_, err6 := p.RunModelTrial(p.ctx, api.NewModelTrial{Endpoint: change}, nil)
	p.ok(err1, err2, err3, err4, err5, err6, p.DeleteModel(p.ctx, "guard"))
}

func decodeAnswer[T any](t *testing.T, a answer) (v T) {
	t.Helper()
	if err := json.Unmarshal(a.Body, &v); err != nil {
		t.Fatal(err)
	}
	return v
}

func TestModelChangesKeepOmittedFields(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	created := op.do("POST", "/api/models",
		`{"name":"guard","format":"chat","url":" https://m.example ","secret":"sk-1"}`)
	e := decodeAnswer[domain.ModelEndpoint](t, created.want(201))
	if e.Enabled || !e.HasSecret || !e.Hold || e.URL != "https://m.example" ||
		!strings.Contains(e.Policy, "harassment") || len(e.ScoreBands) != 1 ||
		strings.Contains(string(created.Body)+s.logs.String(), "sk-1") {
		t.Errorf("created %s", created.Body)
	}
	changed := op.do("PATCH", "/api/models/guard", `{"hold":false,"scoreBands":[],"policy":"No."}`).want(200)
	if e = decodeAnswer[domain.ModelEndpoint](t, changed); e.Hold || !e.Release || !e.HasSecret || e.Policy != "No." ||
		len(e.ScoreBands) != 0 || e.Format != "chat" {
		t.Errorf("changed %s", changed.Body)
	}
	op.do("PATCH", "/api/models/guard", `{"hold":true}`, "If-Match", created.Header.Get("ETag")).want(412)
	op.do("PATCH", "/api/models/guard", `{"name":"other"}`).want(400)
	op.do("PATCH", "/api/models/guard", `{"policy":""}`).want(400)
	op.do("POST", "/api/model-tests", `{"endpoint":{"name":"missing"},"text":"Hi"}`).want(404)

	op.do("POST", "/api/model-tests", `{"endpoint":{"name":"guard","timeoutSeconds":120},"text":"Hi"}`).want(200)
	op.do("POST", "/api/model-tests", `{"endpoint":{"url":"https://other.example"},"text":"Hi"}`).want(200)
	saved, unsaved := s.m.models.drafts()[0], s.m.models.drafts()[1]
	if saved.Secret != nil || saved.Settings.Policy != "No." || saved.Settings.TimeoutSeconds > 45 ||
		unsaved.Secret == nil || unsaved.Settings.Policy != "" {
		t.Errorf("tested %+v and %+v", saved, unsaved)
	}
}

func stepTrial(t *testing.T, op *client, cursor string) api.ModelTrial {
	t.Helper()
	body := `{"endpoint":{"url":"https://m.example","concurrency":2},"cursor":"` + cursor + `"}`
	return decodeAnswer[api.ModelTrial](t, op.do("POST", "/api/model-trials", body).want(200))
}

// With a slow model, each request makes one round of calls. The sample stays the same while moderators keep working.
func TestPolicyTrialAdvancesInSteps(t *testing.T) {
	t.Parallel()
	m := newMemory()
	s := newSiteOf(t, m)
	m.models.mu.Lock()
	m.models.onAsk = func() { s.clock.advance(5 * time.Second) }
	m.models.mu.Unlock()
	m.models.review(domain.Rejected, "bad one", "bad two", "subtle")
	m.models.review(domain.Approved, "fine", "not bad", "down")
	op := s.signedIn("op", domain.RoleOperator)

	trial := stepTrial(t, op, "")
	op.do("POST", "/api/model-trials",
		`{"endpoint":{"url":"https://other.example"},"cursor":"`+trial.Next+`"}`).want(409)
	op.do("POST", "/api/model-trials", `{"endpoint":{"url":"https://m.example"},"cursor":"x"}`).want(400)
	op.do("POST", "/api/model-trials", `{"endpoint":{"url":"https://m.example"},"size":201}`).want(400)
	m.models.review(domain.Rejected, "newer")
	progress := []int{trial.Done}
	for trial.Next != "" {
		trial = stepTrial(t, op, trial.Next)
		progress = append(progress, trial.Done)
	}
	want := domain.Confusion{TruePositive: 2, FalseNegative: 1, FalsePositive: 1, TrueNegative: 1}
	if !slices.Equal(progress, []int{2, 4, 6}) || len(m.models.drafts()) != 6 || trial.Confusion.Confusion != want ||
		trial.Unknown != 1 || trial.Agreement != 0.6 || len(trial.Disagreements) != 2 ||
		trial.Disagreements[0].Excerpt != "subtle" || trial.Disagreements[1].Rationale != "<b>Bad.</b>" {
		t.Errorf("progress %v, result %+v", progress, trial)
	}
}

func TestPolicyTrialStopsWhenCallsFail(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.m.models.review(domain.Approved, slices.Repeat([]string{"down"}, 20)...)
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
	services := &op.site.g.edge.Services
	services.Models = slowModels{services.Models}
	for timeout, capped := range map[string]bool{"45": false, "120": true} {
		body := `{"text":"Hello","endpoint":{"url":"https://model.example","timeoutSeconds":` + timeout + `}}`
		answer := string(op.do("POST", "/api/model-tests", body).want(200).Body)
		if strings.Contains(answer, "at most 45 seconds") != capped {
			t.Errorf("with a timeout of %s seconds: %s", timeout, answer)
		}
	}
}
