package models

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// form holds the editor's fields as they were typed. They have the JSON names of [domain.ModelSettings], so that
// validation errors point to them.
type form struct{ url.Values }

// Lists reports whether a field with several values has this one.
func (f form) Lists(field, value string) bool { return slices.Contains(f.Values[field], value) }

// keyField is the data of the template "modelkey".
type keyField struct {
	Retype bool // the operator typed a key, which no page repeats
	Stored bool
	Remove bool
	Fault  string
}

// Key returns the state of the API key's field. saved is nil for a new endpoint.
func (f form) Key(saved *domain.ModelEndpoint, faults *web.FormErrors) keyField {
	return keyField{
		Retype: f.Get("secret") != "",
		Stored: saved != nil && saved.HasSecret,
		Remove: f.Get("removeSecret") != "",
		Fault:  faults.Of("secret"),
	}
}

// secret returns the API key that was typed, "" to remove the stored one, or nil to keep it.
func (f form) secret() *string {
	key := strings.TrimSpace(f.Get("secret"))
	if key == "" && f.Get("removeSecret") == "" {
		return nil
	}
	return &key
}

func textFields(s *domain.ModelSettings) map[string]*string {
	return map[string]*string{
		"format":          &s.Format,
		"url":             &s.URL,
		"model":           &s.Model,
		"policy":          &s.Policy,
		"onFailure":       &s.OnFailure,
		"reasoningEffort": &s.ReasoningEffort,
	}
}

func numberFields(s *domain.ModelSettings) map[string]*int {
	return map[string]*int{
		"threshold":      &s.Threshold,
		"minReports":     &s.MinReports,
		"samplePercent":  &s.SamplePercent,
		"timeoutSeconds": &s.TimeoutSeconds,
		"maxWaitSeconds": &s.MaxWaitSeconds,
		"concurrency":    &s.Concurrency,
		"queueLimit":     &s.QueueLimit,
		"dailyBudget":    &s.DailyBudget,
		"maxTextBytes":   &s.MaxTextBytes,
		"maxTokens":      &s.MaxTokens,
	}
}

func checkboxes(s *domain.ModelSettings) map[string]*bool {
	return map[string]*bool{
		"enabled":             &s.Enabled,
		"defaultSpace":        &s.DefaultSpace,
		"allSpaces":           &s.AllSpaces,
		"unsupportedLanguage": &s.UnsupportedLanguage,
		"hideWhileWaiting":    &s.HideWhileWaiting,
		"hold":                &s.Hold,
		"release":             &s.Release,
		"keepRefused":         &s.KeepRefused,
		"newcomers":           &s.Newcomers,
		"sendImages":          &s.SendImages,
		"withImages":          &s.WithImages,
	}
}

func formOf(e *domain.ModelEndpoint) form {
	s := &e.ModelSettings
	f := form{url.Values{
		"version":    {strconv.FormatUint(e.Version, 10)},
		"spaces":     s.Spaces,
		"categories": {strings.Join(s.Categories, ", ")},
		"size":       {strconv.Itoa(defaultTrialSize)},
	}}
	for name, text := range textFields(s) {
		f.Set(name, *text)
	}
	if s.Policy == "" {
		f.Set("policy", defaultPolicy)
	}
	for name, n := range numberFields(s) {
		if *n != 0 {
			f.Set(name, strconv.Itoa(*n))
		}
	}
	for name, checked := range checkboxes(s) {
		if *checked {
			f.Set(name, "1")
		}
	}
	for _, b := range s.ScoreBands {
		f.Add("bandPlugin", b.Plugin)
		f.Add("bandMin", strconv.Itoa(b.Min))
		f.Add("bandMax", strconv.Itoa(b.Max))
	}
	return f
}

// bandRow is a score band as it was typed.
type bandRow struct{ Plugin, Min, Max string }

// bands returns the rows in which a plugin is selected.
func (f form) bands() (rows []bandRow) {
	plugins := f.Values["bandPlugin"]
	mins := f.Values["bandMin"]
	maxes := f.Values["bandMax"]
	for i := range min(len(plugins), len(mins), len(maxes)) {
		if plugins[i] != "" {
			rows = append(rows, bandRow{plugins[i], mins[i], maxes[i]})
		}
	}
	return rows
}

// number reads a whole number. An empty field is 0, and anything else is -1, which validation refuses with the range.
func number(text string) int {
	text = strings.TrimSpace(text)
	n, err := strconv.Atoi(text)
	if err != nil && text != "" {
		return -1
	}
	return n
}

// draft returns what the form describes. name is that of the saved endpoint, or "" for a new one.
func (f form) draft(name string) domain.ModelDraft {
	draft := domain.ModelDraft{Name: name, Secret: f.secret()}
	if name == "" && draft.Secret == nil {
		draft.Secret = new("")
	}
	s := &draft.Settings
	for field, text := range textFields(s) {
		*text = strings.TrimSpace(f.Get(field))
	}
	if s.Format != domain.ModelFormatChat && s.Policy == defaultPolicy {
		s.Policy = ""
	}
	for field, n := range numberFields(s) {
		*n = number(f.Get(field))
	}
	for field, checked := range checkboxes(s) {
		*checked = f.Get(field) != ""
	}
	if s.Format == domain.ModelFormatPerspective { // the page hides these two fields
		s.SendImages = false
		s.WithImages = false
	}
	s.Spaces = f.Values["spaces"]
	for category := range strings.SplitSeq(f.Get("categories"), ",") {
		if category = strings.TrimSpace(category); category != "" {
			s.Categories = append(s.Categories, category)
		}
	}
	for _, row := range f.bands() {
		s.ScoreBands = append(s.ScoreBands,
			domain.ScoreBand{Plugin: row.Plugin, Min: number(row.Min), Max: number(row.Max)})
	}
	return draft
}
