package domain

import (
	"errors"
	"strings"
	"testing"
)

func TestModelSettingsValidate(t *testing.T) {
	valid := func() ModelSettings {
		s := DefaultModelSettings()
		s.Enabled, s.URL = true, "https://models.example/v1"
		return s
	}
	if s := valid(); s.Validate() != nil || DefaultModelSettings().Enabled {
		t.Fatalf("the defaults are invalid or enabled: %v", s.Validate())
	}
	for _, tc := range []struct {
		field  string
		change func(*ModelSettings)
	}{
		{"format", func(s *ModelSettings) { s.Format = "grpc" }},
		{"url", func(s *ModelSettings) { s.URL = "ftp://models.example" }},
		{"url", func(s *ModelSettings) { s.URL = "https://ann:secret@models.example" }},
		{"url", func(s *ModelSettings) { s.URL += "?key=secret" }},
		{"model", func(s *ModelSettings) { s.Model = "two\nlines" }},
		{"categories", func(s *ModelSettings) { s.Categories = []string{""} }},
		{"policy", func(s *ModelSettings) { s.Format, s.Policy = ModelFormatChat, " \n" }},
		{"policy", func(s *ModelSettings) { s.Policy = strings.Repeat("é", MaxModelPolicy+1) }},
		{"spaces", func(s *ModelSettings) { s.DefaultSpace = false }},
		{"spaces", func(s *ModelSettings) { s.Spaces = []string{""} }},
		{"scoreBands", func(s *ModelSettings) { s.ScoreBands[0].Min = 96 }},
		{"scoreBands", func(s *ModelSettings) { s.ScoreBands[0].Plugin = "Not a name" }},
		{"scoreBands", func(s *ModelSettings) { s.ScoreBands, s.UnsupportedLanguage, s.MinReports = nil, false, 0 }},
		{"onFailure", func(s *ModelSettings) { s.OnFailure = "reject" }},
		{"samplePercent", func(s *ModelSettings) { s.SamplePercent = 101 }},
		{"timeoutSeconds", func(s *ModelSettings) { s.TimeoutSeconds = 0 }},
		{"concurrency", func(s *ModelSettings) { s.Concurrency = MaxModelConcurrency + 1 }},
		{"queueLimit", func(s *ModelSettings) { s.QueueLimit = -1 }},
		{"dailyBudget", func(s *ModelSettings) { s.DailyBudget = 0 }},
		{"maxTextBytes", func(s *ModelSettings) { s.MaxTextBytes = MinModelTextBytes - 1 }},
		{"sendImages", func(s *ModelSettings) { s.Format, s.SendImages = ModelFormatPerspective, true }},
		{"withImages", func(s *ModelSettings) { s.WithImages = true }},
		{"maxTokens", func(s *ModelSettings) { s.MaxTokens = -1 }},
		{"reasoningEffort", func(s *ModelSettings) { s.ReasoningEffort = "very low" }},
	} {
		s := valid()
		tc.change(&s)
		if e, ok := errors.AsType[*Error](s.Validate()); !ok || len(e.Fields) != 1 || e.Fields[0].Field != tc.field {
			t.Errorf("got %v, want one error about %s", s.Validate(), tc.field)
		}
	}
}
