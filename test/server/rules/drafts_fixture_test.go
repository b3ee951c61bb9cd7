package rules_test

import (
	"net/http"
	"net/http/httptest"
	"regexp"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const priceRule = `{"name": "Price", "action": "reject", "beforeSending": true, "message": "Add a **price**.",
	"when": {"all": [
		{"field": "content", "op": "containsWord", "value": "selling"},
		{"not": {"field": "content", "op": "matches", "value": "\\$\\d"}}]}}`

// markPlugin changes whether one of the server's rules is shown before sending.
func markPlugin(s *testserver.Site, name string, mark bool) error {
	rule := must(s.Operator.Rule(s.Ctx, name))
	change := rule.Change()
	change.BeforeSending = &mark
	_, err := s.Operator.SetRule(s.Ctx, name, rule.ETag, change)
	return err
}

// draftNotes returns each note as "action: message".
func draftNotes(s *testserver.Site, by *client.Client, draft client.Draft) (notes []string) {
	for _, note := range must(by.CheckDraft(s.Ctx, draft)) {
		notes = append(notes, note.Action+": "+note.Message)
	}
	return notes
}

var commandsMetric = regexp.MustCompile(
	`(?m)^ticketing_shard_commands_total\{service="(audit|comments|hooks|posts|tickets|users)"} \d+$`)

// commandsSent returns the number of commands that the services have received, without which they store nothing. For
// the moderation service, see TestCheckingADraftChangesNoStoredByte.
func commandsSent(s *testserver.Site) []string {
	page := httptest.NewRecorder()
	s.Node.Metrics().ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
	counts := commandsMetric.FindAllString(page.Body.String(), -1)
	assert.Equal(s.T, "the services with a count", len(counts), 6)
	return counts
}
